---
- name: Start the lab
  hosts: localhost
  gather_facts: false
  tasks:
    # Each cluster starts its own hosts.
    - name: Start the router
      ansible.builtin.command:
        cmd: "{{ dual_steps }}/router.sh"
      changed_when: true
