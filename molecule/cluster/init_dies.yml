---
- name: Test a crash during kubeadm init
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
  tasks:
    - name: Run site and kill master-1 during init
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        prefix: ["{{ playbook_dir }}/steps/dies_meanwhile.sh", "{{ lab }}", master-1]
        arguments: [quorum.kube.site, "-e@{{ playbook_dir }}/variables.json", -e, kubeadm_join_wait_seconds=5]

    - name: Verify that the run names the missing host
      ansible.builtin.assert:
        that:
          - ran.rc != 0
          - ran.stdout is search('master-1 .*unreachable=1')
          - ran.stdout is search('master-2 cannot join')
          - ran.stdout is search('only master-1 initializes the cluster')
        fail_msg: "{{ ran.stdout }}"
        quiet: true

    - name: Start master-1 for converge
      ansible.builtin.command:
        argv: ["{{ lab }}", start, master-1]
      changed_when: true
