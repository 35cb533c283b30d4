---
- name: Create a cluster by hand
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Download or build the binaries and images of both versions
      ansible.builtin.command:
        argv: "{{ item }}"
      environment:
        QUORUM_KUBE_VERSION: "{{ adopt_old_version }}"
      changed_when: false
      loop:
        - ["{{ operate_lab }}", programs]
        - ["{{ operate_root }}/tests/assets/fetch", --copy, "cluster@{{ adopt_new_version }}"]

    - name: Follow the guide
      ansible.builtin.include_tasks: steps/by_hand.yml
      vars:
        options: --version {{ adopt_old_version }}
