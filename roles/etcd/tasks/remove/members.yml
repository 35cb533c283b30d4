---
- name: Remove the members one at a time
  quorum.kube.internal.etcd_member:
    members: "{{ etcd_members }}"
    member: "{{ item }}"
    state: absent
  loop: "{{ etcd_remove }}"
  run_once: true
  register: etcd_removal
