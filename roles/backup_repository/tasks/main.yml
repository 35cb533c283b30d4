---
- name: Set up the backups in the repository
  when: backup_repository_url | length > 0 or backup_repository_volumes | length > 0
  tags: [backup_repository]
  module_defaults:
    quorum.kube.internal.backup_repository:
      url: "{{ backup_repository_url }}"
      password: "{{ backup_repository_password }}"
      env: "{{ backup_repository_env }}"
      keep: "{{ backup_repository_keep }}"
      append_only: "{{ backup_repository_append_only }}"
      schedule: "{{ backup_repository_schedule }}"
      cluster: "{{ backup_repository_cluster }}"
      volumes: "{{ backup_repository_volumes }}"
      volume_repository: "{{ backup_repository_volume_repository }}"
  block:
    - name: Set up the timers for the repositories
      quorum.kube.internal.backup_repository:
      register: __backup_repository

    - name: Install restic
      ansible.builtin.import_tasks: restic.yml
      when: not __backup_repository.has_restic

    # One at a time, because the first one creates the repository.
    - name: Run a backup that is missing, failed or overdue
      quorum.kube.internal.backup_repository:
        upload: true
      when: __backup_repository.due or (backup_repository_now | bool and backup_repository_url | length > 0)
      throttle: 1

    - name: Run a backup of the volumes that is due
      quorum.kube.internal.backup_repository:
        upload_volumes: true
        wait: "{{ backup_repository_now }}"
      when: __backup_repository.volumes_due or (backup_repository_now | bool and backup_repository_volumes | length > 0)

- name: Stop the backups to the repository
  ansible.builtin.import_tasks: uninstall.yml
  when: backup_repository_url | length == 0 and backup_repository_volumes | length == 0
  tags: [backup_repository]
