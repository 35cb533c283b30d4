---
- name: Start the kubelet with its current configuration
  quorum.kube.service_config:
    name: kubelet
    config: "{{ [] if kubeadm_source == 'packages' else __kubeadm_unit_files }}"
    drop_ins:
      - "{{ __kubeadm_drop_in }}"
  when: not (ansible_check_mode and kubeadm_state.state != 'joined')

- name: Get the API servers that are ready now
  ansible.builtin.include_tasks:
    file: inspect.yml
    apply:
      tags: [kubeadm, kubeadm_run]
  when: kubeadm_result is defined and kubeadm_result is changed
