---
- name: Log in from every control plane node to every other host
  hosts: kube_control_plane
  gather_facts: false
  become: true
  vars:
    others: "{{ (groups['kube_control_plane'] + groups['kube_node']) | difference([inventory_hostname]) }}"
    destinations: "{{ others + others | map('regex_replace', '$', '.' ~ kube_domain) + others | map('extract', hostvars, 'ansible_host') }}"
  tasks:
    - name: Test logins by short name, full name and address
      ansible.builtin.shell:
        cmd: "set -o pipefail; for host in {{ destinations | join(' ') }}; do ssh -n -o BatchMode=yes -o IdentitiesOnly=yes $host hostname; done"
        executable: /bin/bash
      register: login
      changed_when: false
      failed_when: login.stdout_lines != others + others + others

    - name: "S5: verify strict host key checking"
      ansible.builtin.shell:
        cmd: set -o pipefail; ssh -G {{ others[0] }} | grep -i '^stricthostkeychecking'
        executable: /bin/bash
      register: checking
      changed_when: false
      failed_when: checking.stdout.split()[1] not in ['true', 'yes']

    - name: "S1: verify that each host key is listed once"
      ansible.builtin.shell:
        cmd: set -o pipefail; sed -n '/^# BEGIN quorum.kube/,/^# END quorum.kube/p' /etc/ssh/ssh_known_hosts | grep -vc '^#'
        executable: /bin/bash
      register: known
      changed_when: false
      failed_when: known.stdout | int != 3 * others | length

    - name: "S5: verify that there is one private key with mode 0600"
      ansible.builtin.shell:
        cmd: set -o pipefail; stat -c '%n %a %U' /root/.ssh/quorum_* && ssh-keygen -lf /root/.ssh/quorum_example | cut -d' ' -f2
        executable: /bin/bash
      register: key_files
      changed_when: false
      failed_when: key_files.stdout_lines[:-1] != ['/root/.ssh/quorum_example 600 root', '/root/.ssh/quorum_example.pub 644 root']

    - name: "S5: verify that each host has a different key"
      ansible.builtin.assert:
        that: >-
          ansible_play_hosts | map('extract', hostvars) | map(attribute='key_files.stdout_lines') | map('last')
          | unique | length == ansible_play_hosts | length
        quiet: true
      run_once: true

- name: Verify the limits of the trust
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: "S3: verify that unmanaged lines are unchanged"
      ansible.builtin.shell:
        cmd: |
          set -o pipefail
          sed '/^# BEGIN quorum.kube ssh_trust$/,/^# END quorum.kube ssh_trust$/d' /root/.ssh/authorized_keys | cmp - /root/authorized_keys.before
          sed '/^# BEGIN quorum.kube ssh_trust$/,/^# END quorum.kube ssh_trust$/d' /etc/ssh/ssh_known_hosts | cmp - /root/ssh_known_hosts.before
        executable: /bin/bash
      register: unmanaged
      changed_when: false
      failed_when: unmanaged.stdout + unmanaged.stderr != ''

    - name: Verify that a worker has no key and cannot log in
      ansible.builtin.shell:
        cmd: >-
          ls /root/.ssh/quorum_*; ssh -n -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
          {{ hostvars['master-1'].ansible_host }} hostname
      register: attack
      changed_when: false
      failed_when: attack.stdout != '' or 'Permission denied' not in attack.stderr
      when: inventory_hostname not in groups.kube_control_plane

    - name: Verify that a key allows no forwarding
      ansible.builtin.command: ssh -n -o BatchMode=yes -W 127.0.0.1:22 node-1
      register: forwarding
      changed_when: false
      failed_when: "'administratively prohibited' not in forwarding.stderr"
      when: inventory_hostname == 'master-1'
