---
# With the state "new", a shorter list could let a member that has lost its data start a cluster of its own.
- name: Update the initial cluster settings
  quorum.kube.internal.config_files:
    files:
      - path: /etc/etcd/initial.env
        content: "{{ lookup('quorum.kube.internal.template', 'initial.env.j2') }}"
  vars:
    __etcd_initial_state: existing
  when: not etcd_stacked | bool

- name: Update the endpoints of the backups
  ansible.builtin.import_tasks: backup/timer.yml
