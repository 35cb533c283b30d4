---
# Applies kube_firewall: manage. A run opens ports first, and closes ports last, when nothing uses them. See docs/systems.md.
- name: Update the firewalls
  hosts: "{{ groups | quorum.kube.cluster_hosts(only=__scope | default(none)) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Skip the hosts without work
      ansible.builtin.meta: end_host
      when: "'firewall' in __skipped | default([])"
      tags: always

    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml
      vars:
        __hosts_have_ended: true

    - name: Stop unless the collection manages the firewalls
      ansible.builtin.meta: end_play
      when: __topology.firewall != 'manage'
      tags: always

    - name: Update the firewall
      ansible.builtin.import_tasks: ../tasks/firewall.yml
