---
- name: Get the architecture of the host
  ansible.builtin.import_tasks: inspect.yml
  when: kubeadm_source == 'urls'

- name: Stage the binaries of each version
  ansible.builtin.include_tasks: fetch.yml
  loop: "{{ kubeadm_staged_versions }}"
  loop_control:
    loop_var: __kubeadm_staged
  vars:
    __kubeadm_release: "{{ __kubeadm_staged }}"
    __kubeadm_missing_binaries: "{{ __kubeadm_binaries }}"
  when: not __kubeadm_source_on_host

- name: Stage the binaries that are on the host
  quorum.kube.release_binaries:
    releases:
      - source: "{{ kubeadm_source_dir }}/kubernetes-v{{ item }}"
        binaries: "{{ __kubeadm_binaries }}"
        dest: "{{ __kubeadm_staging_dir }}/kubernetes-v{{ item }}"
  loop: "{{ kubeadm_staged_versions }}"
  when: __kubeadm_source_on_host
