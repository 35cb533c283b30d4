---
- name: Test a host that is down
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
  tasks:
    - name: Kill a worker
      ansible.builtin.command:
        argv: ["{{ lab }}", kill, node-2]
      changed_when: true

    - name: "N9 H6: run site while it is down"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.site, -e, ansible_ssh_timeout=4]

    - name: Verify that only this host is reported
      ansible.builtin.assert:
        that:
          - ran.stdout is search('node-2 is not checked.* unreachable earlier in this run')
          - ran.stdout is search('held by master-')
          - ran.stdout is not search('(master-.|node-1) .*(failed|unreachable)=[1-9]')
        fail_msg: "{{ ran.stdout }}"

    - name: Start the worker
      ansible.builtin.command:
        argv: ["{{ lab }}", start, node-2]
      changed_when: true
