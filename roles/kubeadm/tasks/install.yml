---
- name: Install the programs of a release
  when: kubeadm_source != 'packages'
  block:
    - name: Bring the programs to the host
      ansible.builtin.include_tasks: fetch.yml
      when: not __kubeadm_on_host

    - name: Install them, all or none
      quorum.kube.release_binaries:
        releases:
          - source: "{{ __kubeadm_release }}"
            binaries: "{{ __kubeadm_missing_programs }}"
            dest: "{{ __kubeadm_bin_dir }}"
      when: __kubeadm_on_host or not ansible_check_mode

  always:
    - name: Remove what was brought to install from
      ansible.builtin.file:
        path: "{{ __kubeadm_brought }}"
        state: absent
      changed_when: false

- name: Remember what the packages bring
  quorum.kube.package_record:
    path: "{{ __kubeadm_packages_folder }}"
    packages: "{{ __kubeadm_absent_programs | product([__kubeadm_package_version]) | map('join') }}"
  when: kubeadm_source == 'packages'

- name: Install the packages of exactly this release, and start nothing
  ansible.builtin.package:
    name: "{{ __kubeadm_missing_programs | product([__kubeadm_package_version]) | map('join') }}"
    state: present
    policy_rc_d: "{{ 101 if kubeadm_state.kernel.debian else omit }}"
  when: kubeadm_source == 'packages'
