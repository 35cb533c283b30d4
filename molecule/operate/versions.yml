---
- name: Stage the binaries and images of both versions
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Select the old version
      ansible.builtin.copy:
        content: "{{ operate_old_version }}"
        dest: "{{ lab_dir }}/kube_version"
        mode: "0644"

    - name: Download or build what is missing
      ansible.builtin.command:
        argv: "{{ item }}"
      environment:
        QUORUM_KUBE_VERSION: "{{ operate_old_version }}"
      changed_when: false
      loop:
        - ["{{ lab_command }}", programs]
        - ["{{ lab_root }}/tests/assets/fetch", --copy, "cluster@{{ operate_new_version }}"]
