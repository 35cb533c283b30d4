---
- name: Install Kubernetes without packages
  when: kubeadm_source != 'packages'
  block:
    - name: Stage the binaries on the host
      ansible.builtin.include_tasks: fetch.yml
      when: not __kubeadm_source_on_host

    - name: Install the binaries
      quorum.kube.release_binaries:
        releases:
          - source: "{{ __kubeadm_release_dir }}"
            binaries: "{{ __kubeadm_missing_binaries }}"
            dest: "{{ __kubeadm_bin_dir }}"
      when: __kubeadm_source_on_host or not ansible_check_mode

  always:
    - name: Remove the staging directory
      ansible.builtin.file:
        path: "{{ __kubeadm_staging_dir }}"
        state: absent
      changed_when: false

- name: Save the list of new packages
  quorum.kube.package_record:
    path: "{{ __kubeadm_package_record }}"
    packages: "{{ __kubeadm_new_packages | product([__kubeadm_package_version]) | map('join') }}"
  when: kubeadm_source == 'packages'

- name: Install the packages without starting the kubelet
  ansible.builtin.package:
    name: "{{ __kubeadm_missing_binaries | product([__kubeadm_package_version]) | map('join') }}"
    state: present
    disable_excludes: "{{ omit if kubeadm_state.debian else 'all' }}"  # the repository file of pkgs.k8s.io has excludes
    policy_rc_d: "{{ 101 if kubeadm_state.debian else omit }}"
  when: kubeadm_source == 'packages'
