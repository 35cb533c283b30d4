---
- name: Make the folder to install from
  ansible.builtin.file:
    path: "{{ __kubeadm_release }}"
    state: directory
    mode: "0755"

- name: Download the programs
  ansible.builtin.get_url:
    url: "{{ __kubeadm_place }}"
    dest: "{{ __kubeadm_release }}/"
    checksum: "{{ kubeadm_checksums[item] | default('sha256:' ~ __kubeadm_place ~ '.sha256') }}"
    mode: "0755"
  vars:
    __kubeadm_machine: "{{ kubeadm_state.kernel.machine }}"
    __kubeadm_place: "{{ kubeadm_url }}/v{{ kubeadm_version }}/bin/linux/{{ __kubeadm_architectures[__kubeadm_machine] }}/{{ item }}"
  loop: "{{ __kubeadm_missing_programs }}"
  when: kubeadm_source == 'urls'

- name: Copy the programs from the controller
  ansible.builtin.copy:
    src: "{{ kubeadm_source_dir }}/kubernetes-v{{ kubeadm_version }}/{{ item }}"
    dest: "{{ __kubeadm_release }}/"
    mode: "0755"
  loop: "{{ __kubeadm_missing_programs }}"
  when: kubeadm_source == 'local'
