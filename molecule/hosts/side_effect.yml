---
- name: Run the role again
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Look at the file
      ansible.builtin.stat:
        path: /etc/hosts
      register: before

- name: "H16: run again"
  ansible.builtin.import_playbook: quorum.kube.hosts

- name: See that nothing was written
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Look at the file again
      ansible.builtin.stat:
        path: /etc/hosts
      register: after

    - name: "H16: the second run left the file alone"
      ansible.builtin.assert:
        that: (before.stat.inode, before.stat.mtime, before.stat.ctime) == (after.stat.inode, after.stat.mtime, after.stat.ctime)
        quiet: true

- name: Forget the block on one host
  hosts: master-1
  gather_facts: false
  become: true
  tasks:
    - name: Take the block away
      ansible.builtin.include_role:
        name: quorum.kube.hosts
        tasks_from: uninstall

- name: Contradict the block
  hosts: master-2
  gather_facts: false
  become: true
  tasks:
    - name: Write a file with lines of long ago
      ansible.builtin.copy:
        dest: /root/hosts.conflict
        content: "127.0.0.1 localhost\n10.9.9.1 master-1 db.corp.example\n10.9.9.2 node-1\n"
        mode: "0644"

    - name: Refuse both lines at once and change nothing
      block:
        - name: Write the block
          ansible.builtin.include_role:
            name: quorum.kube.hosts
          vars: &conflict
            hosts_path: /root/hosts.conflict
            hosts_entries: "{{ (hostvars | quorum.kube.topology(groups)).hosts_entries }}"
            hosts_domain: "{{ kube_domain }}"
            hosts_cloud_init_managed: false

        - name: Expect a refusal
          ansible.builtin.fail:
            msg: The lines were accepted
      rescue:
        - name: Both lines are told with their numbers
          ansible.builtin.assert:
            that: ansible_failed_result.problems | map(attribute='place') == ['/root/hosts.conflict:2', '/root/hosts.conflict:3']
            fail_msg: "{{ ansible_failed_result.msg }}"

    - name: Take the names off on request
      ansible.builtin.include_role:
        name: quorum.kube.hosts
      vars:
        <<: *conflict
        hosts_conflicts: comment

    - name: Ask who is at the old addresses
      ansible.builtin.command: grep -n '^10\.9\.9\.' /root/hosts.conflict
      register: old
      changed_when: false
      failed_when: old.stdout != '3:10.9.9.1 db.corp.example'

    - name: Take the block away
      ansible.builtin.include_role:
        name: quorum.kube.hosts
        tasks_from: uninstall
      vars: *conflict

    - name: The file is as it was
      ansible.builtin.command:
        cmd: cat /root/hosts.conflict
      register: restored
      changed_when: false
      failed_when: restored.stdout_lines != ['127.0.0.1 localhost', '10.9.9.1 master-1 db.corp.example', '10.9.9.2 node-1']

- name: Run as people do
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    lab: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab"
    playbook: quorum.kube.hosts
    expected_codes: [0]
  tasks:
    - name: "H9: give a host a second network, of both families"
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

    - name: "H9: the own name leads to the declared addresses, of each family"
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

    - name: "H4: the hosts that were left out are named, with the command"
      ansible.builtin.assert:
        that:
          - "'The hosts files of master-1, master-2, master-3, node-1 were not looked at' in run.stdout"
          - "'ansible-playbook quorum.kube.hosts' in run.stdout"

    - name: "H6, N9: end a host"
      ansible.builtin.command:
        argv: ["{{ lab }}", kill, node-1]
      changed_when: true

    - name: "H6, N9: run without it"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: []
        expected_codes: [4]

    - name: "H6, N9: the others are complete and it is named"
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

- name: Change the domain and change it back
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

    - name: "H14: ask for the full names"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, "{{ item }}", --, hostname, -f]
      loop: [master-2, master-3]
      register: full
      changed_when: false
      failed_when: full.stdout != item ~ '.corp.example'

    - name: "H4: write the hosts outside the limit too, by delegation"
      ansible.builtin.include_tasks: steps/run.yml
      vars:
        arguments: [--limit, master-2, -e, hosts_update_excluded_hosts=true]

    - name: "H4: the domain is the old one on the other host as well"
      ansible.builtin.command:
        argv: ["{{ lab }}", exec, master-3, --, hostname, -f]
      register: full
      changed_when: false
      failed_when: full.stdout != 'master-3.' ~ hostvars['master-3'].kube_domain
