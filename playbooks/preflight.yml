---
# Finds every mistake of the inventory and of its hosts, and changes none. The inventory is judged whole under --limit;
# a host that is down is told, and the others go on. An inventory without hosts of ours is judged as well.
- name: Find every mistake before any host is changed
  hosts: "{{ groups | quorum.kube.cluster_hosts | default(['all', 'localhost'], true) }}"
  gather_facts: false
  tags: [always, preflight]
  tasks:
    - name: Decide what to ask the hosts
      ansible.builtin.set_fact:
        __preflight_questions: "{{ hostvars | quorum.kube.preflight_host_options(groups) }}"
      run_once: true
      connection: local

    - name: Ask every host what only it knows
      quorum.kube.host_info:
        neighbours: "{{ __preflight_questions[inventory_hostname].neighbours }}"
        vrrp_seconds: "{{ __preflight_questions[inventory_hostname].vrrp_seconds }}"
        vrrp_own: "{{ __preflight_questions[inventory_hostname].vrrp_own | default(omit) }}"
        connect: "{{ __preflight_questions[inventory_hostname].connect }}"
      become: true
      when: inventory_hostname in __preflight_questions
      register: __preflight_probe
      failed_when: false
      ignore_unreachable: true

    - name: Judge the inventory and its hosts
      quorum.kube.preflight:
        probe: __preflight_probe
      run_once: true
      connection: local
      register: __preflight

    - name: Stop before any host is changed
      ansible.builtin.assert:
        that: __preflight.error_count == 0
        fail_msg: "{{ __preflight.msg }}"
        quiet: true
      run_once: true
      connection: local
      any_errors_fatal: true
