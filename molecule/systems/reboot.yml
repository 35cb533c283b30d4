---
- name: Test the cluster after a power failure of all hosts
  ansible.builtin.import_playbook: steps/pytest.yml
  vars:
    tests: test_reboots.py
