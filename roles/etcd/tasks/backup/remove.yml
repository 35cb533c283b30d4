---
# A backup installs only the script, so the units beside it can be those of another tool.
- name: Remove the timer
  ansible.builtin.import_tasks: backup/remove_timer.yml
  when: __etcd_host.unmanaged_units | default([]) | length == 0

- name: Remove the backup script and its settings
  quorum.kube.internal.remove_files:
    files:
      - /etc/etcd/backup.json
      - "{{ __etcd_script_dir }}/__pycache__"
      - "{{ __etcd_script_dir }}/etcd_snapshot.py"
      - "{{ __etcd_script_dir }}/etcd_tools.py"
      - "{{ __etcd_backup_script }}"
    directories: [/etc/etcd, /var/lib/quorum.kube, "{{ __etcd_script_dir }}"]
