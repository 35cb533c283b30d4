---
- name: Install the backup script
  ansible.builtin.import_tasks: backup_script.yml

- name: Write the backup timer
  quorum.kube.config_files:
    files:
      - path: /etc/systemd/system/etcd-backup.service
        content: "{{ lookup('ansible.builtin.template', 'etcd-backup.service.j2') }}"
      - path: /etc/systemd/system/etcd-backup.timer
        content: "{{ lookup('ansible.builtin.template', 'etcd-backup.timer.j2') }}"
        validate: "systemd-analyze calendar {{ (etcd_backup_schedule or 'daily') | quote }}"
  register: __etcd_result

- name: Start or stop the backup timer
  ansible.builtin.systemd_service:
    name: etcd-backup.timer
    enabled: "{{ etcd_backup_schedule | length > 0 }}"
    state: "{{ 'stopped' if not etcd_backup_schedule else 'restarted' if __etcd_result is changed else 'started' }}"
    daemon_reload: "{{ __etcd_result is changed }}"
  when: not ansible_check_mode or __etcd_result is not changed

- name: Save a snapshot
  ansible.builtin.import_tasks: snapshot.yml
  when: not ansible_check_mode
