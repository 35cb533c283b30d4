---
# The command of docs/etcd.md rebuilds master-3.
- name: Rebuild a member
  hosts: master-3
  gather_facts: false
  become: true
  vars:
    page: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/../../docs/etcd.md') }}"
    documented: "{{ page | regex_search('ansible-playbook .*kube_etcd_rebuild=.*') | split }}"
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

    - name: Get the process and the certificates of another member
      ansible.builtin.shell: &other pgrep -x etcd; sha256sum /etc/etcd/pki/*
      delegate_to: master-2
      register: before
      changed_when: false

    - name: Run the command
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: "{{ documented[1:] }}"

    - name: "E29: a member without work is not restarted, and gets no new certificate"
      ansible.builtin.shell: *other
      delegate_to: master-2
      register: after
      changed_when: false
      failed_when: after.stdout != before.stdout

    - name: Verify that the member has the key, and that its old data was moved aside once
      ansible.builtin.shell:
        cmd: "{{ etcdctl }} get rebuild --consistency=s --print-value-only; ls -d /var/lib/etcd.before-*/member"
      register: rebuilt
      changed_when: false
      failed_when: rebuilt.stdout_lines | length != 2 or rebuilt.stdout_lines[0] != 'kept'
