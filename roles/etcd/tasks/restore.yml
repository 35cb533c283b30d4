---
- name: Stop the members
  ansible.builtin.systemd_service:
    name: etcd
    state: stopped

- name: Move the old data aside and the restored data into its place
  ansible.builtin.shell:
    cmd: |
      set -e
      stamp=$(date -u +%Y%m%dT%H%M%SZ)
      for folder in {{ [etcd_data_dir, etcd_wal_dir] | select | map('quote') | join(' ') }}; do
        chown -R etcd:etcd "$folder{{ __etcd_restoring }}"
        chmod 700 "$folder{{ __etcd_restoring }}"
        if [ -e "$folder" ]; then mv "$folder" "$folder.before-$stamp"; fi
        mv "$folder{{ __etcd_restoring }}" "$folder"
      done
  changed_when: true

- name: Start the members together
  ansible.builtin.command:
    argv: [systemctl, start, --no-block, etcd]
  changed_when: true

- name: Wait until every member is in health
  quorum.kube.etcd_cluster_info:
    members: "{{ __etcd_ask.members }}"
    wait: "{{ etcd_start_timeout_seconds }}"
  register: etcd_cluster

- name: See that the cluster is the restored one
  ansible.builtin.assert:
    that:
      - etcd_cluster.healthy
      - etcd_cluster.members | map(attribute='status.revision') | min >= __etcd_restore_told.revision + 1000000000
    fail_msg: "{{ etcd_cluster.ill | union(etcd_cluster.unanswered) | join('; ') or 'the revision has not gone up' }}"
    quiet: true
  when: not ansible_check_mode

- name: Put the cluster on record
  ansible.builtin.copy:
    content: "{{ etcd_cluster.cluster_id }}\n"
    dest: "{{ __etcd_record }}"
    mode: "0644"
  run_once: true
  delegate_to: localhost
  become: false

- name: Remove the snapshot that was brought
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ __etcd_restore_file }}", "{{ __etcd_restore_file }}.json"]
