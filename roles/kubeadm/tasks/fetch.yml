---
- name: Create the staging directory
  ansible.builtin.file:
    path: "{{ __kubeadm_release_dir }}"
    state: directory
    mode: "0755"

- name: Download the binaries
  ansible.builtin.get_url:
    url: "{{ __kubeadm_binary_url }}"
    dest: "{{ __kubeadm_release_dir }}/"
    checksum: >-
      {{ (kubeadm_checksums if __kubeadm_release == kubeadm_version else {})[item]
         | default(__kubeadm_pinned_checksums[__kubeadm_binary_path])
         | default('sha256:' ~ __kubeadm_binary_url ~ '.sha256') }}
    mode: "0755"
  vars:
    __kubeadm_goarch: "{{ __kubeadm_architectures[kubeadm_state.architecture] }}"
    __kubeadm_binary_path: v{{ __kubeadm_release }}/bin/linux/{{ __kubeadm_goarch }}/{{ item }}
    __kubeadm_binary_url: "{{ kubeadm_url }}/{{ __kubeadm_binary_path }}"
  loop: "{{ __kubeadm_missing_binaries }}"
  when: kubeadm_source == 'urls'

- name: Copy the binaries from the controller
  ansible.builtin.copy:
    src: "{{ kubeadm_source_dir }}/kubernetes-v{{ __kubeadm_release }}/{{ item }}"
    dest: "{{ __kubeadm_release_dir }}/"
    mode: "0755"
  loop: "{{ __kubeadm_missing_binaries }}"
  when: kubeadm_source == 'local'
