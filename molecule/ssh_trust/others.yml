---
- name: Change the mesh
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    playbook: quorum.kube.ssh_trust
    expected_codes: [0]
    to_first: [exec, master-2, --, ssh, -n, -o, BatchMode=yes, master-1, "true"]
    from_first: [exec, master-1, --, ssh, -n, -o, BatchMode=yes, node-1, "true"]
  tasks:
    - name: Run with from_first
      ansible.builtin.include_tasks: ../hosts/steps/run.yml
      vars:
        arguments: [-e, ssh_trust_mesh=from_first]

    - name: Verify that the first host can log in
      ansible.builtin.command:
        argv: "{{ [lab] + from_first }}"
      changed_when: false

    - name: Verify that another host cannot log in
      ansible.builtin.command:
        argv: "{{ [lab] + to_first }}"
      register: rejected
      changed_when: false
      failed_when: rejected.rc == 0

    - name: Restore the default mesh
      ansible.builtin.include_tasks: ../hosts/steps/run.yml
      vars:
        arguments: []

    - name: "N9: stop a host"
      ansible.builtin.command:
        argv: ["{{ lab }}", kill, master-3]
      changed_when: true

    - name: "N9: run without it"
      ansible.builtin.include_tasks: ../hosts/steps/run.yml
      vars:
        arguments: []
        expected_codes: [4]

    - name: "N9: verify that the others succeed and report the host"
      ansible.builtin.assert:
        that:
          - run.stdout is search('master-1 .*unreachable=0 .*failed=0')
          - run.stdout is search('node-1 .*unreachable=0 .*failed=0')
          - "'master-1 -> master-3: ' in run.stdout"
        fail_msg: "{{ run.stdout_lines }}"

    - name: "N9: verify that its key stays authorized"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, master-1, --, grep, -c, quorum.kube/example/master-3, /root/.ssh/authorized_keys]
      changed_when: false

    - name: "N9: start the host"
      ansible.builtin.command:
        argv: ["{{ lab }}", start, master-3]
      changed_when: true

    - name: "H4: run with a limit"
      ansible.builtin.include_tasks: ../hosts/steps/run.yml
      vars:
        arguments: [--limit, "node-1,node-2"]

    - name: "H4: verify the warning about excluded hosts"
      ansible.builtin.assert:
        that:
          - "'master-1, master-2, master-3 were not updated' in run.stdout"
          - "'ansible-playbook quorum.kube.ssh_trust' in run.stdout"

    - name: Run on all hosts
      ansible.builtin.include_tasks: ../hosts/steps/run.yml
      vars:
        arguments: []

- name: Log in as another user
  hosts: localhost
  connection: local
  gather_facts: false
  environment:
    QUORUM_LAB_USER: deploy
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    playbook: quorum.kube.ssh_trust
    drop_in: /etc/ssh/sshd_config.d/99-no-root.conf
  tasks:
    - name: "S9: configure a host to reject root"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, node-1, --, sh, -c, "echo 'PermitRootLogin no' > {{ drop_in }} && systemctl reload ssh"]
      changed_when: true

    - name: "S9: run as a user with a sudo password"
      ansible.builtin.include_tasks: ../hosts/steps/run.yml
      vars:
        arguments: [-e, ssh_trust_user=root]
        expected_codes: [2]

    - name: "S9: verify that only this host fails, naming the setting"
      ansible.builtin.assert:
        that:
          - run.stdout is search('PermitRootLogin.*root cannot log in to this host')
          - run.stdout is search('master-1 .*unreachable=0 .*failed=0')
          - run.stdout is search('node-1 .*changed=0 .*failed=1')
        fail_msg: "{{ run.stdout_lines }}"

    - name: "S9: set up trust for that user"
      ansible.builtin.include_tasks: ../hosts/steps/run.yml
      vars:
        arguments: [-e, ssh_trust_user=deploy, -e, ssh_trust_mesh=full]
        expected_codes: [0]

    - name: "S9: verify the owner and modes of the files"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, node-1, --, sh, -c, "cd ~deploy/.ssh && stat -c '%n %U %a' . authorized_keys quorum_example quorum_example.pub"]
      register: files
      changed_when: false
      failed_when: files.stdout_lines != ['. deploy 700', 'authorized_keys deploy 600', 'quorum_example deploy 600', 'quorum_example.pub deploy 644']

    - name: "S9: test the login of that user"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, node-1, --, runuser, -u, deploy, --, ssh, -n, -o, BatchMode=yes, master-1, whoami]
      register: who
      changed_when: false
      failed_when: who.stdout != 'deploy'

    - name: "S9: enable root logins again"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, node-1, --, sh, -c, "rm {{ drop_in }} && systemctl reload ssh"]
      changed_when: true

- name: Uninstall for the other user
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Remove SSH trust
      ansible.builtin.include_role:
        name: quorum.kube.ssh_trust
        tasks_from: uninstall
      vars:
        ssh_trust_user: deploy

- name: Restore SSH trust for root
  ansible.builtin.import_playbook: quorum.kube.ssh_trust
