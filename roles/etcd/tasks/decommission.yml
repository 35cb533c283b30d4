---
- name: Stop the backup timer and the member
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: [etcd-backup.timer, etcd.service]
  register: __etcd_result
  failed_when: __etcd_result is failed and 'Could not find' not in __etcd_result.msg

- name: Move the data aside
  ansible.builtin.import_tasks: move_data.yml
  vars:
    __etcd_suffix: before

- name: Remove the initial cluster settings
  ansible.builtin.file:
    path: /etc/etcd/initial.env
    state: absent
