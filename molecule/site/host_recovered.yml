---
- name: Test a host that has recovered
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Wait for SSH
      ansible.builtin.wait_for:
        host: "{{ hostvars['node-2'].ansible_host }}"
        port: 22
        search_regex: OpenSSH
        timeout: 90

    - name: Run site again
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [quorum.kube.site]

    - name: Verify that the cluster is healthy
      ansible.builtin.assert:
        that:
          - ran.rc == 0
          - ran.stdout is search(healthy_status)
        fail_msg: "{{ ran.stdout }}"
        quiet: true
