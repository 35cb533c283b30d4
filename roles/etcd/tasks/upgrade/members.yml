---
- name: Check the cluster and plan the upgrade
  quorum.kube.internal.etcd_upgrade_info:
    members: "{{ etcd_members }}"
    version: "{{ etcd_version }}"
    downgrade_allowed: "{{ etcd_downgrade_allowed }}"
  register: __etcd_upgrade

- name: Show the upgrade plan
  ansible.builtin.debug:
    msg: "{{ __etcd_upgrade.kind }}: {{ __etcd_upgrade.members | join(', ') or 'no member' }} to {{ etcd_version }}"
  run_once: true

- name: Install the backup script
  ansible.builtin.import_tasks: backup/script.yml

- name: Set up the cluster for the new version
  when: not ansible_check_mode
  block:
    - name: Check the v2 store
      ansible.builtin.import_tasks: upgrade/v2store.yml
      when: __etcd_upgrade.check_v2store and etcd_member_name in __etcd_upgrade.members

    - name: Save a snapshot
      ansible.builtin.import_tasks: backup/snapshot.yml
      when: __etcd_upgrade.kind != 'none'

    - name: Remove the v2 entries from the WAL
      ansible.builtin.include_tasks: upgrade/snapshot_wal.yml
      when: __etcd_upgrade.snapshot_wal and etcd_member_name in __etcd_upgrade.members

    - name: Get the host that sends the downgrade requests
      ansible.builtin.set_fact:
        __etcd_first_host: "{{ inventory_hostname }}"
      run_once: true

    # An interrupted run may have installed etcdctl 3.5, which has no downgrade command.
    - name: Enable or cancel the downgrade
      ansible.builtin.uri:
        url: https://127.0.0.1:2379/v3/maintenance/downgrade
        use_proxy: false
        method: POST
        body: "{{ item }}"
        body_format: json
        ca_path: /etc/etcd/pki/ca.crt
        client_cert: /etc/etcd/pki/health.crt
        client_key: /etc/etcd/pki/health.key
      loop: "{{ __etcd_upgrade.downgrade_requests }}"
      changed_when: true
      when: inventory_hostname == __etcd_first_host
      any_errors_fatal: true

- name: Update the members one at a time
  ansible.builtin.include_tasks: main.yml
  vars:
    etcd_upgrade_allowed: true

- name: Verify the version of all members
  ansible.builtin.assert:
    that:
      - etcd_cluster.healthy
      - etcd_cluster.members | map(attribute='status.version') | unique == [etcd_version]
    fail_msg: "{{ etcd_cluster.members | quorum.kube.internal.etcd_table + ['(expected ' ~ etcd_version ~ ', healthy)'] }}"
    quiet: true
  when: not ansible_check_mode
