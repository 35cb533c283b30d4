---
- name: Get the security settings of the API servers
  quorum.kube.internal.api_security:
    step: inspect
    node_name: "{{ kubeadm_node_name }}"
  register: __kubeadm_server
  when: __kubeadm_is_control_plane

- name: Warn about security settings that are not applied
  ansible.builtin.debug:
    msg: "{{ item }}"
  loop: "{{ __kubeadm_security_plan.warnings }}"
  loop_control:
    label: warning
  run_once: true

- name: Change the security settings
  ansible.builtin.include_tasks:
    file: security/rollout.yml
    apply:
      tags: [kubeadm, kubeadm_security]
  when: __kubeadm_security_plan.steps | length > 0
  run_once: true
