---
# etcd 3.7 cannot replay the v2 entries that 3.5 has left in the WAL. A Raft snapshot supersedes them.
- name: Get the v2 entries in the WAL
  quorum.kube.internal.etcd_wal_info:
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal_dir }}"
  register: __etcd_wal

- name: Get the current etcd unit
  ansible.builtin.slurp:
    src: /etc/systemd/system/etcd.service
  register: __etcd_result

- name: Stage a unit that forces a Raft snapshot
  quorum.kube.internal.config_files:
    files:
      - path: /etc/etcd/etcd.service
        content: "{{ __etcd_result.content | b64decode | regex_replace('(?<=--snapshot-count=)[0-9]+', '1') }}"
  when: __etcd_wal.v2_entries | length > 0

- name: Restart the members one at a time
  quorum.kube.internal.etcd_service:
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    bin_dir: "{{ __etcd_bin_dir }}"
    timeout: "{{ etcd_start_timeout_seconds }}"
  when: __etcd_wal.v2_entries | length > 0
  throttle: 1

- name: Wait for the Raft snapshot
  quorum.kube.internal.etcd_wal_info:
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal_dir }}"
  register: __etcd_wal
  until: __etcd_wal.v2_entries | length == 0
  retries: "{{ (60 * kube_timeout_factor | default(1) | float) | int }}"
  delay: 1
