---
# Saves the backup file, and registers __backup_file on the member that has saved it. The play needs vars/etcd.yml.
# The caller shows its `msg`, which no_log hides, and fails unless it is `complete`.
- name: Get the keys and the configuration
  quorum.kube.internal.cluster_backup_info:
  register: __backup_source
  failed_when: false
  ignore_unreachable: true
  no_log: true

- name: Check the cluster and show the plan
  quorum.kube.internal.backup_file:
    step: plan_backup
    topology: "{{ __topology }}"
    registered: __backup_source
  run_once: true
  register: __backup

- name: Save the backup
  when: inventory_hostname == __backup.plan.member and not ansible_check_mode
  block:
    - name: Install the script that saves a snapshot
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: backup/files
      when: __backup_source.missing_snapshot_files is defined

    - name: Save and verify a snapshot
      ansible.builtin.command:
        argv: "{{ __backup_source.snapshot_command }}"
      register: __backup_snapshot
      changed_when: true

    - name: Get the etcd CA
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: ca/back_up
      when: __topology.etcd_mode == 'external'

    - name: Write the encrypted file
      quorum.kube.internal.backup_file:
        step: save
        topology: "{{ __topology }}"
        registered: __backup_source
        plan: "{{ __backup.plan }}"
        snapshot: "{{ __backup_snapshot.stdout | from_json }}"
        etcd_ca: "{{ etcd_saved_ca | default(omit) }}"
      register: __backup_file
      failed_when: false
      no_log: true

    - name: Configure Git to ignore the backups
      quorum.kube.internal.git_ignore:
        paths: ["{{ __topology.backup_dir }}/{{ __topology.cluster_name }}-*Z.vault"]
