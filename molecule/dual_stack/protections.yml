---
- name: Test the protections of the pod network
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Verify NetworkPolicy, the tunnel's filter and self-repair
      ansible.builtin.command: "{{ dual_network }} {{ item }}"
      changed_when: false
      loop: [policy, tunnel, repair, reach]
