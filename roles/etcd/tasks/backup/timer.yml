---
- name: Check the names of the units, and get their Python
  quorum.kube.internal.etcd_backup_info:
    check_units: "{{ etcd_backup_schedule is truthy }}"
  register: __etcd_backups

- name: Install the backup script and start its timer
  quorum.kube.internal.service_config:
    name: etcd-backup.timer
    config: "{{ __etcd_backup_files + __etcd_backup_units }}"
    files: [/etc/systemd/system/etcd-backup.timer]
    apply: restart
  when: etcd_backup_schedule is truthy

# The script creates a missing directory. An existing one can be that of another tool, like the units.
- name: Install the backup script without a timer
  ansible.builtin.include_tasks:
    file: "{{ __etcd_file }}"
    apply:
      tags: etcd
  loop: [backup/remove_timer.yml, backup/files.yml]
  loop_control:
    loop_var: __etcd_file
  when:
    - etcd_backup_schedule is falsy
    - __etcd_file == 'backup/files.yml' or __etcd_backups.unmanaged_units | default([]) | length == 0
