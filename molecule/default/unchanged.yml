---
# Verifies that check mode reports no change after converge. The step `check` covers only blank hosts.
- name: Run the scenario's converge in check mode and expect no change
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run converge.yml in check mode
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', '--check', '--diff'] + inventories + [converge] }}"
      environment:
        ANSIBLE_FORCE_COLOR: "0"
        ANSIBLE_NOCOLOR: "1"
      vars:
        inventories: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
        converge: "{{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}/converge.yml"
      register: check
      changed_when: false
      failed_when: check.rc != 0 or check.stdout is search('changed=[1-9]')
