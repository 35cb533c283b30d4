---
- name: Get the fingerprint of the hosts again
  ansible.builtin.command:
    cmd: "{{ adopt_steps }}/fingerprint.sh {{ fingerprinted }}"
  changed_when: false
  register: new_fingerprint

- name: Verify that it is the same
  ansible.builtin.assert:
    that: differences == []
    fail_msg: "{{ differences | sort }}"
    quiet: true
  vars:
    differences: "{{ fingerprint.stdout_lines | symmetric_difference(new_fingerprint.stdout_lines) | select('search', facts) }}"
