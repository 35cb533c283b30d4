---
- name: Download the missing binaries of each version
  ansible.builtin.include_tasks: fetch.yml
  loop: "{{ kubeadm_staged_versions }}"
  loop_control:
    loop_var: __kubeadm_staged
  vars:
    kubeadm_source: urls
    kubeadm_state: {architecture: "{{ kubeadm_architecture }}"}
    __kubeadm_release: "{{ __kubeadm_staged }}"
    __kubeadm_staging_dir: "{{ kubeadm_source_dir }}"
    __kubeadm_missing_binaries: >-
      {{ [__kubeadm_release_dir] | product(__kubeadm_binaries) | map('path_join') | reject('file') | map('basename') }}
