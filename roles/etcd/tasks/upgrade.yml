---
- name: Ask the members what they run
  quorum.kube.etcd_cluster_info:
    members: "{{ __etcd_ask.members }}"
  register: __etcd_before

- name: Refuse to upgrade a cluster that is not whole
  ansible.builtin.assert:
    that: __etcd_before.healthy
    fail_msg: >-
      {{ __etcd_before.ill | union(__etcd_before.unanswered) | join('; ') or 'nobody answers' }} (expected every member in health before an upgrade)
    quiet: true

- name: Refuse a way that etcd does not go
  ansible.builtin.assert:
    that:
      - __etcd_plan.problems | length == 0
      - __etcd_plan.kind != 'downgrade' or etcd_downgrade_allowed | bool
    fail_msg: "{{ __etcd_plan.problems | join('\n') or __etcd_why_no_downgrade }}"
    success_msg: "{{ __etcd_plan.kind }}: {{ __etcd_plan.members | join(', ') or 'no member' }} to {{ etcd_version }}"

- name: Install the backup program
  ansible.builtin.import_tasks: backup_program.yml

- name: See that the member's data has nothing that etcd 3.6 cannot read
  ansible.builtin.include_tasks: v2store.yml
  when: __etcd_plan.check_v2store and etcd_member_name in __etcd_plan.members and not ansible_check_mode

- name: Take a snapshot first
  ansible.builtin.import_tasks: snapshot.yml
  when: __etcd_plan.kind != 'nothing' and not ansible_check_mode

- name: Replace what the log holds by a snapshot of it
  ansible.builtin.include_tasks: snapshot_wal.yml
  when: __etcd_plan.settle_log and etcd_member_name in __etcd_plan.members and not ansible_check_mode

# Not by etcdctl: that of 3.5, which a killed run may have put there, knows no downgrade.
- name: Announce the downgrade to the cluster, or take back one that is not wanted any more
  ansible.builtin.uri:
    url: https://127.0.0.1:2379/v3/maintenance/downgrade
    method: POST
    body: "{{ item }}"
    body_format: json
    ca_path: "{{ __etcd_pki_dir }}/ca.crt"
    client_cert: "{{ __etcd_pki_dir }}/health.crt"
    client_key: "{{ __etcd_pki_dir }}/health.key"
  loop: "{{ __etcd_plan.announcements }}"
  changed_when: true
  run_once: true
  when: not ansible_check_mode

- name: Run the other release, one member at a time
  ansible.builtin.include_tasks: main.yml
  vars:
    etcd_upgrade_allowed: true

- name: See that every member runs it
  ansible.builtin.assert:
    that:
      - etcd_cluster.healthy
      - etcd_cluster.members | map(attribute='status.version') | unique == [etcd_version]
    fail_msg: >-
      {{ etcd_cluster.ill | join('; ') }}
      {{ etcd_cluster.members | map(attribute='name') | zip(etcd_cluster.members | map(attribute='status.version', default='?'))
      | map('join', ' runs ') | join(', ') }} (expected {{ etcd_version }} everywhere)
    quiet: true
  when: not ansible_check_mode
