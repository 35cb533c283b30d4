---
- name: Look for what this role has set up
  ansible.builtin.command:
    argv: "{{ ['ls', '-1d', __kubeadm_own_etcd, __kubeadm_debian] + __kubeadm_own_traces }}"
  register: __kubeadm_left
  changed_when: false
  failed_when: false
  check_mode: false
  tags: [kubeadm, kubeadm_uninstall]

- name: Put the host back
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: [kubeadm, kubeadm_uninstall]
  when: __kubeadm_left.stdout_lines | intersect(__kubeadm_own_traces) | length > 0
  tags: [kubeadm, kubeadm_uninstall]
