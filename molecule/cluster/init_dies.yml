---
- name: The first master dies while it makes the cluster
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
  tasks:
    - name: Run site, and kill the master in the middle of init
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        prefix: ["{{ playbook_dir }}/steps/dies_meanwhile.sh", "{{ lab }}", master-1]
        arguments: [quorum.kube.site, "-e@{{ playbook_dir }}/variables.json", -e, kubeadm_join_wait_seconds=5]

    - name: The run has said who is missing, and that the next one repairs what is half done
      ansible.builtin.assert:
        that:
          - ran.rc != 0
          - ran.stdout is search('master-1 .*unreachable=1')
          - ran.stdout is search('master-2 cannot join')
          - ran.stdout is search('only master-1 makes a cluster')
        fail_msg: "{{ ran.stdout }}"
        quiet: true

    - name: Start the master again, for converge to go on
      ansible.builtin.command:
        argv: ["{{ lab }}", start, master-1]
      changed_when: true
