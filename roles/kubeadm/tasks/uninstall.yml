---
- name: Check whether the role has set up the host
  ansible.builtin.command:
    argv: "{{ ['ls', '-1d', __kubeadm_etcd_manifest, __kubeadm_drop_in] + __kubeadm_markers }}"
  register: __kubeadm_existing
  changed_when: false
  failed_when: false
  check_mode: false
  tags: kubeadm

- name: Remove Kubernetes from the host
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: kubeadm
  when: __kubeadm_existing.stdout_lines | intersect(__kubeadm_markers) | length > 0
  tags: kubeadm
