---
# Replaces everything in etcd with a snapshot, on all members at once. The old data is moved aside.
#   etcd_restore_snapshot  path of the snapshot on the controller
#   kube_confirm           etcd_restore:CLUSTER
# Nothing stops until all checks have passed and the restored data is staged on every member.
# See docs/etcd.md.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: etcd_restore}

- name: Check the snapshot and the members
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  max_fail_percentage: 0
  vars_files: [vars/etcd.yml]
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Fail if kubeadm runs etcd
      ansible.builtin.assert:
        that: not etcd_stacked
        fail_msg: "kube_etcd: stacked (expected external; docs/etcd.md explains how to restore by hand)"
        quiet: true

    - name: Fail if a member is excluded
      ansible.builtin.assert:
        that: __topology.etcd | difference(ansible_play_hosts_all) | length == 0
        fail_msg: >-
          {{ __topology.etcd | difference(ansible_play_hosts_all) | join(', ') }} excluded
          (expected all members in the run: one that is not restored can never join)
        quiet: true

    - name: Fail if no API server can test the encryption keys
      ansible.builtin.assert:
        that: __topology.control_plane | difference(__excluded) | length > 0 or __may_lose_secrets
        fail_msg: >-
          --limit excludes the control plane (expected a node that tests the encryption keys of the snapshot;
          etcd_restore_unreadable_secrets: true skips the test)
        quiet: true
      vars:
        __excluded: "{{ query('quorum.kube.internal.limit', 'excluded') }}"
        __may_lose_secrets: "{{ etcd_restore_unreadable_secrets | default(false) | bool }}"

  tasks:
    - name: Check and stage the restore
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: restore/check

- name: Stop the control plane
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  max_fail_percentage: 0
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Check the encryption keys
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: restore/keys
      vars:
        __member: "{{ groups | quorum.kube.cluster_hosts(['etcd']) | first }}"
        __etcd_secret_samples: "{{ hostvars[__member].etcd_staged_restore.secret_samples | default({}) }}"

    - name: Stop the API server and its controllers
      quorum.kube.internal.control_plane_pods:
        state: stopped

- name: Restore etcd
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  max_fail_percentage: 0
  vars_files: [vars/etcd.yml]
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Restart the members with the restored data
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: restore/members

- name: Start the control plane
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Start the API server and its controllers
      quorum.kube.internal.control_plane_pods:
        state: started

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml
  vars: {__required_effects: [endpoint, new-pod], __is_starting: true}
