---
- name: Start the lab
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start two hosts
      ansible.builtin.command: "{{ operate_lab }} up --hosts {{ groups.kube_control_plane | join(',') }}"
      changed_when: true
