---
# Checks the inventory and the hosts, and changes nothing. See docs/preflight.md.
# Without cluster groups, the play runs on any host so that it can report them as missing.
- name: Check the inventory and the hosts
  hosts: "{{ groups | quorum.kube.cluster_hosts | default(['all', 'localhost'], true) }}"
  gather_facts: false
  tags: [always, preflight]
  tasks:
    - name: Get the network probes of each host
      ansible.builtin.set_fact:
        __preflight_options: "{{ hostvars | quorum.kube.preflight_host_options(groups) }}"
      run_once: true
      connection: local

    - name: Get the state of the host
      quorum.kube.host_info:
        roles: "{{ __preflight_options[inventory_hostname].roles }}"
        neighbors: "{{ __preflight_options[inventory_hostname].neighbors }}"
        vrrp_seconds: "{{ __preflight_options[inventory_hostname].vrrp_seconds }}"
        vrrp_router: "{{ __preflight_options[inventory_hostname].vrrp_router | default(omit) }}"
        connect: "{{ __preflight_options[inventory_hostname].connect }}"
        api_endpoint: "{{ __preflight_options[inventory_hostname].api_endpoint | default(omit) }}"
      become: true
      when: inventory_hostname in __preflight_options
      register: __preflight_probe
      failed_when: false
      ignore_unreachable: true

    - name: Run the preflight checks
      quorum.kube.preflight:
        probe: __preflight_probe
      run_once: true
      connection: local
      register: __preflight

    - name: Fail if a check found an error
      ansible.builtin.assert:
        that: __preflight.error_count == 0
        fail_msg: "{{ __preflight.msg }}"
        quiet: true
      run_once: true
      connection: local
      any_errors_fatal: true
