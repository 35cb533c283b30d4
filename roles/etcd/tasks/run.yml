---
- name: Start or restart the members
  module_defaults:
    quorum.kube.internal.etcd_service:
      members: "{{ etcd_members }}"
      member_name: "{{ etcd_member_name }}"
      bin_dir: "{{ __etcd_bin_dir }}"
      timeout: "{{ etcd_start_timeout_seconds }}"
      # A member that was down before must not block the rest of the run. One that this run breaks must.
      postpone: "{{ not __etcd_cluster.healthy }}"
  block:
    - name: Start the first members together
      quorum.kube.internal.etcd_service:
      when: __etcd_first_start
      register: __etcd_result

    - name: Warn about members that are missing for a quorum
      ansible.builtin.debug:
        msg: "etcd has started and waits for {{ __etcd_result.waiting_for | join(', ') }}. Run this role there, too."
      when: __etcd_result.waiting_for | default([]) | length > 0

    - name: Check whether the member needs a restart
      quorum.kube.internal.etcd_service:
      when: not __etcd_first_start
      check_mode: true
      changed_when: false
      register: __etcd_restart

    # With a task for each member, the playbook stops at the first rollback. `throttle` alone would go on.
    - name: Restart the followers one at a time, and the leader last
      ansible.builtin.include_tasks:
        file: restart.yml
        apply:
          tags: etcd
      loop: "{{ etcd_members | map(attribute='name') + ['the leader'] }}"
      loop_control:
        loop_var: __etcd_turn
      when: __etcd_restart.steps | default([]) | length > 0

- name: Get the state of the cluster
  quorum.kube.internal.etcd_cluster_info:
    members: "{{ etcd_members }}"
  register: etcd_cluster

- name: Save the cluster ID
  ansible.builtin.import_tasks: cluster_id.yml
