---
# Saves the problems that a running cluster has before the first change, for plays/verify.yml.
- name: Check the cluster before the first change
  hosts: "{{ '!all' if ansible_check_mode else groups | quorum.kube.cluster_hosts(only=__scope | default(none)) or '!all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: [always, status]
  vars_files: [../vars/ssh_trust.yml, ../vars/status.yml]
  vars:
    ansible_ssh_transfer_method: piped
  module_defaults:
    quorum.kube.internal.status: "{{ __status_results }}"
  tasks:
    - name: Stop if the caller needs no baseline here
      ansible.builtin.meta: end_play
      when: __skips_baseline | default(false)

    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml

    - name: Stop without a cluster
      ansible.builtin.meta: end_play
      when: not __verification.takes_baseline

    - name: Check the hosts
      ansible.builtin.import_tasks: ../tasks/health.yml

    - name: Get the problems
      quorum.kube.internal.status:
        stage: before
        joins_nodes: "{{ __verification.joins_nodes }}"
      run_once: true
      register: __before

    - name: Stop unless the run can harm a node
      ansible.builtin.meta: end_play
      when: not __verification.tests_nodes_before

    - name: Check what works on the node, and wait for the API, DNS and a test pod (90 s for each that fails)
      quorum.kube.internal.node_effects:
        node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
        ignore: "{{ __topology.verify_ignore }}"
        down: "{{ __before.down[inventory_hostname] | default(omit) }}"
      when: __reachable
      register: __effects_before
      failed_when: false
      ignore_unreachable: true

    # Otherwise each repetition of a harmful upgrade would break one more node. A run on one node goes on: it can be the repair.
    - name: Stop while a node has the problem that has stopped an earlier run
      quorum.kube.internal.node_effects:
        node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
        required: "{{ __effects_before.regressions }}"
        ignore: "{{ __topology.verify_ignore }}"
        playbook: "{{ __run.holder.playbook }}"
      when:
        - __effects_before.regressions | default([]) | length > 0
        - __run.holder.playbook in ['maintenance', 'upgrade'] and ansible_play_hosts_all | length > 1
      any_errors_fatal: true
