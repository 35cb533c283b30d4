---
- name: Start the lab
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Verify that Ansible finds the collection
      ansible.builtin.assert:
        that: "'quorum.kube.quantity' is filter"
        fail_msg: Ansible does not find the collection quorum.kube. Run `make shell` first, and molecule in that shell.
        quiet: true

    - name: Start the hosts
      ansible.builtin.command:
        argv: "{{ [lab_command, 'up', '--hosts=' ~ lab_hosts | default(all_hosts)] + (['--distro', distro] if distro else []) }}"
      changed_when: true
      vars:
        all_hosts: master-1,master-2,master-3,node-1,node-2
        distro: "{{ lookup('env', 'QUORUM_LAB_DISTRO') }}"
