---
- name: Run kubelet with the settings on disk
  quorum.kube.service_config:
    name: kubelet
    config: "{{ [] if kubeadm_source == 'packages' else __kubeadm_unit_files }}"
    drop_ins:
      - "{{ __kubeadm_drop_in }}"
  when: not (ansible_check_mode and kubeadm_state.stage != 'member')

- name: See which control planes serve now
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [kubeadm, kubeadm_run]
  when: kubeadm_made is defined and kubeadm_made is changed
