---
- name: Test both IP families
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Verify the connections, NetworkPolicy, the tunnel's filter and self-repair
      ansible.builtin.command: "{{ one_vm_network }} {{ item }}"
      changed_when: false
      loop: [reach, policy, tunnel, repair]
