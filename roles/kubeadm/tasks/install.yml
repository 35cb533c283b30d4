---
- name: Install Kubernetes without packages
  when: kubeadm_source != 'packages'
  block:
    - name: Copy the binaries from the controller
      ansible.builtin.import_tasks: stage.yml
      vars:
        kubeadm_staged_versions: ["{{ kubeadm_version }}"]
      when: __kubeadm_is_staged

    - name: Install the binaries
      quorum.kube.internal.release_binaries:
        releases:
          - project: kubernetes
            version: "{{ kubeadm_version }}"
            checksum: "{{ kubeadm_checksums[kubeadm_version] | default('') }}"
            source_dir: "{{ __kubeadm_staging_dir if __kubeadm_is_staged else __kubeadm_local_dir }}"
            binaries: "{{ __kubeadm_missing_binaries }}"
            dest: "{{ __kubeadm_bin_dir }}"
      when: not (ansible_check_mode and __kubeadm_is_staged)

  always:
    - name: Remove the staging directory
      ansible.builtin.file:
        path: "{{ __kubeadm_staging_dir }}"
        state: absent
      changed_when: false
      when: __kubeadm_is_staged

- name: Install the packages without starting the kubelet
  quorum.kube.internal.packages:
    names: "{{ __kubeadm_missing_binaries | product([kubeadm_version]) | map('join', '=') }}"
    record: "{{ __kubeadm_package_record }}"
    start: false
  when: kubeadm_source == 'packages'
