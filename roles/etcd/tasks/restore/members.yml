---
- name: Stop the members
  ansible.builtin.systemd_service:
    name: etcd
    state: stopped

# A mount point cannot be renamed, so its content moves, as in move_data.yml.
- name: Move the old data aside and the restored data into place
  ansible.builtin.shell:
    cmd: |
      set -e
      stamp=$(date -u +%Y%m%dT%H%M%SZ)
      for dir in {{ __etcd_data_dirs | map('quote') | join(' ') }}; do
        if mountpoint -q "$dir"; then
          chown -R etcd:etcd "$dir/.restoring"
          mkdir -m 700 "$dir/.before-$stamp"
          find "$dir" -mindepth 1 -maxdepth 1 ! -name '.*' ! -name lost+found -exec mv -t "$dir/.before-$stamp" {} +
          mv -t "$dir" "$dir/.restoring"/*
          rmdir "$dir/.restoring"
        else
          chown -R etcd:etcd "$dir.restoring"
          if [ -e "$dir" ]; then mv "$dir" "$dir.before-$stamp"; fi
          mv "$dir.restoring" "$dir"
        fi
        chown etcd:etcd "$dir"
        chmod 700 "$dir"
      done
  changed_when: true

- name: Start the members together
  ansible.builtin.command:
    argv: [systemctl, start, --no-block, etcd]
  changed_when: true

- name: Wait for all members to be healthy
  quorum.kube.internal.etcd_cluster_info:
    members: "{{ etcd_members }}"
    wait: "{{ etcd_start_timeout_seconds }}"
  register: etcd_cluster

- name: Verify the restored cluster
  ansible.builtin.assert:
    that:
      - etcd_cluster.healthy
      - etcd_cluster.members | map(attribute='status.revision') | min >= etcd_staged_restore.revision + 1000000000
    fail_msg: "{{ etcd_cluster.unhealthy | union(etcd_cluster.errors) | join('; ') or 'the revision is too low' }}"
    quiet: true
  when: not ansible_check_mode

- name: Save the cluster ID
  ansible.builtin.import_tasks: cluster_id.yml

- name: Remove the snapshot from the host
  quorum.kube.internal.remove_files:
    files: ["{{ etcd_backup_dir }}/.restore.db", "{{ etcd_backup_dir }}/.restore.db.json"]
