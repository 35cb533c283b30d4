---
- name: Edit the inventory of a cluster that has workloads
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run test_edits.py
      ansible.builtin.command:
        cmd: "{{ ansible_playbook_python }} -m pytest -c /dev/null -p no:cacheprovider -qx --tb=short test_edits.py"
        chdir: "{{ playbook_dir }}"
      environment:
        PYTEST_DISABLE_PLUGIN_AUTOLOAD: "1"
        QUORUM_PLAYBOOK_ARGS: >-
          {{ (ansible_inventory_sources | map('regex_replace', '^', '--inventory=')
              + ['--extra-vars=@' ~ playbook_dir ~ '/../cluster/variables.json']) | to_json }}
      changed_when: true
