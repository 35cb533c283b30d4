---
- name: Set up the backup timer
  ansible.builtin.import_tasks: backup/timer.yml
  when: not __etcd_has_timer | default(false)

- name: Save a snapshot and copy it to the controller
  ansible.builtin.include_tasks: backup/snapshot.yml
  when: etcd_backup_now | bool and not ansible_check_mode

- name: Get the state of the backups
  quorum.kube.internal.etcd_backup_info:
  register: etcd_backup_state

# A backup that you did not ask for must not stop the setup of the cluster. The playbook status reports its failure.
- name: Run a backup that is missing, failed or overdue
  ansible.builtin.systemd_service:
    name: etcd-backup.service
    state: restarted
  when: etcd_backup_state.due
  register: __etcd_result
  failed_when: __etcd_result is failed and etcd_backup_now | bool
