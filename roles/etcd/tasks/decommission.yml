---
# Runs on a host that is a member no more. Its data is kept: it is the cluster's, as it was when the member left.
- name: Stop the member and its timer
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: [etcd-backup.timer, etcd.service]
  register: __etcd_stopped
  failed_when: __etcd_stopped is failed and 'Could not find' not in __etcd_stopped.msg

- name: Keep its data
  ansible.builtin.import_tasks: move_data.yml
  vars:
    __etcd_aside: before

- name: Forget its first start
  ansible.builtin.file:
    path: "{{ __etcd_initial }}"
    state: absent
