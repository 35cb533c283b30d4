---
# The command of docs/etcd_repair.md rebuilds master-3, and only while the other members have a quorum.
- name: Rebuild a member
  hosts: master-3
  gather_facts: false
  become: true
  vars:
    page: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/../../docs/etcd_repair.md') }}"
    documented: "{{ page | regex_search('ansible-playbook .*kube_etcd_rebuild=.*') | split }}"
    inventory: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') + ['--limit=kube_control_plane'] }}"
    etcdctl: >-
      /usr/local/bin/etcdctl --cacert=/etc/etcd/pki/ca.crt --cert=/etc/etcd/pki/health.crt --key=/etc/etcd/pki/health.key
      --endpoints=https://127.0.0.1:2379
  tasks:
    - name: Write a key, and start the member with an empty disk
      ansible.builtin.shell:
        cmd: |
          set -e
          {{ etcdctl }} put rebuild kept
          systemctl stop etcd; rm -r /var/lib/etcd/member; systemctl start --no-block etcd
          for i in $(seq 120); do test "$(systemctl show etcd --value --property=NRestarts)" = 0 || break; sleep 1; done
      changed_when: true

    - name: Verify that a plain run fails, and that it and status name the cause and the command
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', item] + inventory }}"
      loop: [quorum.kube.etcd, quorum.kube.status]
      delegate_to: localhost
      become: false
      register: ran
      changed_when: false
      failed_when: >-
        (ran.rc != 0) != (item == 'quorum.kube.etcd') or documented[1:] | join(' ') not in ran.stdout ~ ran.stderr
        or (ran.stdout ~ ran.stderr) is not search('(etcd logged|its log has): .*(already been bootstrapped|tocommit)')

    - name: Stop a second member
      ansible.builtin.systemd_service:
        name: etcd
        state: stopped
      delegate_to: master-2

    - name: Verify that the command fails without a quorum
      ansible.builtin.command:
        argv: "{{ documented + inventory }}"
      delegate_to: localhost
      become: false
      register: ran
      changed_when: false
      failed_when: ran.rc == 0 or 'expected a healthy quorum of the others' not in ran.stdout ~ ran.stderr

    - name: Start the second member
      ansible.builtin.systemd_service:
        name: etcd
        state: started
      delegate_to: master-2

    - name: Run the command twice
      ansible.builtin.command:
        argv: "{{ documented + inventory }}"
      loop: [Move the data and the WAL aside, "is healthy, so it keeps its data"]
      delegate_to: localhost
      become: false
      register: ran
      changed_when: true
      failed_when: ran.rc != 0 or item not in ran.stdout

    - name: Verify that the member has the key, and that its old data was moved aside once
      ansible.builtin.shell:
        cmd: "{{ etcdctl }} get rebuild --consistency=s --print-value-only; ls -d /var/lib/etcd.before-*/member"
      register: rebuilt
      changed_when: false
      failed_when: rebuilt.stdout_lines | length != 2 or rebuilt.stdout_lines[0] != 'kept'
