---
- name: Record the file status
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Get the file status
      ansible.builtin.stat:
        path: /etc/hosts
      register: before

- name: "H16: run again"
  ansible.builtin.import_playbook: quorum.kube.hosts

- name: Verify that nothing was written
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Get the file status again
      ansible.builtin.stat:
        path: /etc/hosts
      register: after

    - name: "H16: verify that the file is untouched"
      ansible.builtin.assert:
        that: (before.stat.inode, before.stat.mtime, before.stat.ctime) == (after.stat.inode, after.stat.mtime, after.stat.ctime)
        quiet: true

- name: Uninstall on one host
  hosts: master-1
  gather_facts: false
  become: true
  tasks:
    - name: Remove the block
      ansible.builtin.include_role:
        name: quorum.kube.hosts
        tasks_from: uninstall

- name: Test conflicting lines
  hosts: master-2
  gather_facts: false
  become: true
  tasks:
    - name: Write a file with outdated lines
      ansible.builtin.copy:
        dest: /root/hosts.conflict
        content: "127.0.0.1 localhost\n10.9.9.1 master-1 db.corp.example\n10.9.9.2 node-1\n"
        mode: "0644"

    - name: Verify that the role rejects both lines
      block:
        - name: Write the block
          ansible.builtin.include_role:
            name: quorum.kube.hosts
          vars: &conflict
            hosts_path: /root/hosts.conflict
            hosts_entries: "{{ (hostvars | quorum.kube.topology(groups)).hosts_entries }}"
            hosts_domain: "{{ kube_domain }}"
            hosts_cloud_init_managed: false

        - name: Fail if the lines were accepted
          ansible.builtin.fail:
            msg: The lines were accepted
      rescue:
        - name: Verify the reported line numbers
          ansible.builtin.assert:
            that: ansible_failed_result.problems | map(attribute='place') == ['/root/hosts.conflict:2', '/root/hosts.conflict:3']
            fail_msg: "{{ ansible_failed_result.msg }}"

    - name: Remove the conflicting names
      ansible.builtin.include_role:
        name: quorum.kube.hosts
      vars:
        <<: *conflict
        hosts_conflicts: comment

    - name: Verify the names at the old addresses
      ansible.builtin.command: grep -n '^10\.9\.9\.' /root/hosts.conflict
      register: old
      changed_when: false
      failed_when: old.stdout != '3:10.9.9.1 db.corp.example'

    - name: Remove the block
      ansible.builtin.include_role:
        name: quorum.kube.hosts
        tasks_from: uninstall
      vars: *conflict

    - name: Verify that the file is restored
      ansible.builtin.command:
        cmd: cat /root/hosts.conflict
      register: restored
      changed_when: false
      failed_when: restored.stdout_lines != ['127.0.0.1 localhost', '10.9.9.1 master-1 db.corp.example', '10.9.9.2 node-1']

- name: Test the playbook from the command line
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    playbook: quorum.kube.hosts
    expected_codes: [0]
  tasks:
    - name: "H9: create a second, dual-stack network"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, master-1, --, sh, -ec, "{{ second_network }}"]
      changed_when: true
      vars:
        second_network: >-
          ip link add second type veth peer name its-peer; ip link set its-peer up; ip link set second up;
          ip address add 10.88.0.1/24 dev second; ip address add fd88::1/64 dev second nodad

    - name: "H9: run with the addresses of that network"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: ["--inventory={{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}/two_networks", --limit, master-1]

    - name: "H9: verify that the hostname resolves to both addresses"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, master-1, --, getent, "{{ item.0 }}", master-1]
      loop: "{{ ['ahostsv4', 'ahostsv6'] | zip(['10.88.0.1', 'fd88::1']) }}"
      register: declared
      changed_when: false
      failed_when: declared.stdout_lines | map('split') | map('first') | unique != [item.1]

    - name: "H4: run with a limit"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [--limit, node-2]

    - name: "H4: verify the warning about excluded hosts"
      ansible.builtin.assert:
        that:
          - "'The hosts files of master-1, master-2, master-3, node-1 were not updated' in run.stdout"
          - "'ansible-playbook quorum.kube.hosts' in run.stdout"

    - name: "H6, N9: stop a host"
      ansible.builtin.command:
        argv: ["{{ lab }}", kill, node-1]
      changed_when: true

    - name: "H6, N9: run without it"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: []
        expected_codes: [4]

    - name: "H6, N9: verify that the other hosts succeed"
      ansible.builtin.assert:
        that:
          - run.stdout is search('master-1 .*changed=1 .*unreachable=0 .*failed=0')
          - run.stdout is search('master-2 .*changed=0 .*unreachable=0 .*failed=0')
          - run.stdout is search('node-1 .*unreachable=1')
        fail_msg: "{{ run.stdout_lines }}"

    - name: "H7: reboot the hosts on which cloud-init manages the file"
      ansible.builtin.command:
        argv: "{{ [lab] + item }}"
      loop: [[start, node-1], [kill, node-2], [start, node-2]]
      changed_when: true

- name: Wait for the boot
  hosts: kube_node
  gather_facts: false
  become: true
  tasks:
    - name: Wait for the host
      ansible.builtin.wait_for_connection:

    - name: Wait for cloud-init
      ansible.builtin.command: cloud-init status --wait
      changed_when: false

- name: Change and restore the domain
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    playbook: quorum.kube.hosts
    expected_codes: [0]
  tasks:
    - name: "H14 N12: run with another domain"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [-e, kube_domain=corp.example, --limit, "master-2,master-3"]

    - name: "H14: verify the fully qualified names"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, "{{ item }}", --, hostname, -f]
      loop: [master-2, master-3]
      register: full
      changed_when: false
      failed_when: full.stdout != item ~ '.corp.example'

    - name: Restore the domain
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: []
