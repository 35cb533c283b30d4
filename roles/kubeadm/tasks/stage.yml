---
- name: Copy the binaries from the controller
  ansible.builtin.copy:
    src: "{{ kubeadm_source_dir }}/kubernetes-v{{ item.0 }}/{{ item.1 }}"
    dest: "{{ __kubeadm_staging_dir }}/kubernetes-v{{ item.0 }}/"
    mode: "0755"
    directory_mode: "0755"
  loop: "{{ kubeadm_staged_versions | product(__kubeadm_binaries) if __kubeadm_is_staged else [] }}"

- name: Stage the binaries of each version
  quorum.kube.internal.release_binaries:
    releases:
      - project: kubernetes
        version: "{{ item }}"
        checksum: "{{ kubeadm_checksums[item] | default('') }}"
        source_dir: "{{ __kubeadm_local_dir }}"
        binaries: "{{ __kubeadm_binaries }}"
        dest: "{{ __kubeadm_staging_dir }}/kubernetes-v{{ item }}"
  loop: "{{ [] if __kubeadm_is_staged else kubeadm_staged_versions }}"
