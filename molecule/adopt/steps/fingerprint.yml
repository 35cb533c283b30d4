---
# Saves the lines of fingerprint.sh for the hosts `fingerprinted`. same_fingerprint.yml compares those that match `facts`.
- name: Save the fingerprint of the hosts
  ansible.builtin.command:
    cmd: "{{ adopt_steps }}/fingerprint.sh {{ fingerprinted }}"
  changed_when: false
  register: fingerprint
  failed_when: fingerprint.rc != 0 or fingerprint.stdout_lines | select('search', facts) | length == 0
