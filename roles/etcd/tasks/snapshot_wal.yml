---
# etcd 3.7 does not start with entries of the v2 store that 3.5 has left in a member's log. A snapshot of the log replaces them.
- name: Read what the member's log holds
  quorum.kube.etcd_wal_info:
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal }}"
  register: __etcd_log

- name: Read the member's unit
  ansible.builtin.slurp:
    src: "{{ __etcd_unit }}"
  register: __etcd_unit_now

- name: Lay a unit ready with which the member takes a snapshot of its log at once
  quorum.kube.config_files:
    files:
      - path: "{{ __etcd_unit_staged }}"
        content: "{{ __etcd_unit_now.content | b64decode | regex_replace('--snapshot-count=[0-9]+', '--snapshot-count=1') }}"
  when: __etcd_log.v2_entries | length > 0

- name: Run it, one member at a time
  quorum.kube.etcd_service:
    members: "{{ __etcd_ask.members }}"
    own: "{{ __etcd_ask.own }}"
    staged: "{{ __etcd_unit_staged }}"
    files: "{{ __etcd_read_at_start }}"
    timeout: "{{ etcd_start_timeout_seconds }}"
  when: __etcd_log.v2_entries | length > 0
  throttle: 1

- name: Wait until the log holds nothing that 3.7 cannot read
  quorum.kube.etcd_wal_info:
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal }}"
  register: __etcd_log
  until: __etcd_log.v2_entries | length == 0
  retries: 60
  delay: 1
