---
- name: Reset all hosts
  ansible.builtin.import_playbook: quorum.kube.reset
  vars:
    kube_confirm: reset:example

- name: Verify that the reset leaves no traces
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Check the host against its saved state
      ansible.builtin.script:
        cmd: ../default/steps/traces.sh compare
      changed_when: false
