---
- name: Fail if the restore is not confirmed
  ansible.builtin.assert:
    that:
      - etcd_restore_snapshot is file
      - etcd_restore_confirm == 'etcd_restore:' ~ etcd_cluster_name
    fail_msg: >-
      etcd_restore_snapshot: "{{ etcd_restore_snapshot }}", kube_confirm: "{{ etcd_restore_confirm }}"
      (expected a file on the controller and -e kube_confirm=etcd_restore:{{ etcd_cluster_name }},
      because a restore replaces everything in etcd; in your own playbook, set etcd_restore_confirm instead)
    quiet: true

# First, because only a module of the collection checks the cluster of a host that was down when the run began.
- name: Remove the metadata of an earlier attempt
  quorum.kube.internal.remove_files:
    files: ["{{ etcd_backup_dir }}/.restore.db.json"]

- name: Install the backup script
  ansible.builtin.import_tasks: backup/script.yml

- name: Copy the snapshot to the host
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: "{{ etcd_backup_dir }}/.restore.db{{ '.json' if item.endswith('.json') else '' }}"
    mode: "0600"
  loop: "{{ [etcd_restore_snapshot, etcd_restore_snapshot ~ '.json'] | select('file') }}"
  diff: false
  when: not ansible_check_mode

- name: Test the restore with a temporary member
  quorum.kube.internal.etcd_restore_info:
    path: "{{ etcd_backup_dir }}/.restore.db"
    script: "{{ __etcd_backup_script }}"
    directories: "{{ __etcd_data_dirs }}"
    members: "{{ etcd_members }}"
    cluster_name: "{{ etcd_cluster_name }}"
    other_cluster: "{{ etcd_restore_other_cluster }}"
  register: etcd_staged_restore

- name: Show the content of the snapshot
  ansible.builtin.debug:
    msg: "{{ etcd_restore_snapshot }}: {{ etcd_staged_restore.key_count }} keys at revision {{ etcd_staged_restore.revision }}"
  run_once: true
  when: not ansible_check_mode

- name: Remove the staged data of an interrupted restore
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ [__etcd_staged_data, __etcd_staged_wal] if etcd_wal_dir else [__etcd_staged_data] }}"

# A new token prevents members of the old cluster from joining the restored one.
- name: Generate the cluster token
  ansible.builtin.set_fact:
    __etcd_restore_token: "{{ etcd_cluster_name }}-{{ now(utc=true).strftime('%Y%m%dT%H%M%SZ') }}"
  run_once: true

- name: Stage the restored data
  ansible.builtin.command:
    argv:
      - "{{ __etcd_bin_dir }}/etcdutl"
      - snapshot
      - restore
      - "{{ etcd_backup_dir }}/.restore.db"
      - --name={{ etcd_member_name }}
      - --initial-cluster={{ __etcd_peer_urls.items() | map('join', '=') | join(',') }}
      - --initial-cluster-token={{ __etcd_restore_token }}
      - --initial-advertise-peer-urls={{ __etcd_peer_urls[etcd_member_name] }}
      - --data-dir={{ __etcd_staged_data }}
      - --wal-dir={{ __etcd_staged_wal ~ '/wal' if etcd_wal_dir else __etcd_staged_data ~ '/member/wal' }}
      - --bump-revision=1000000000
      - --mark-compacted
  changed_when: true
