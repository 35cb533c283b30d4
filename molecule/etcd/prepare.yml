---
- name: Binaries
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Download or build what is missing
      ansible.builtin.shell:
        cmd: "{{ lab_root }}/tests/assets/fetch kube-apiserver {etcd,etcdctl,etcdutl}@{{ '{%s,%s}' | format(old_version, etcd_version) }}"
        executable: /bin/bash
      changed_when: false

- name: Hosts with traces of etcd
  hosts: etcd
  gather_facts: false
  become: true
  tasks:
    - name: "E1: leave the data of a member that was started alone"
      ansible.builtin.shell:
        cmd: >-
          timeout 3 /opt/lab/programs/etcd-v3.6.18/etcd --data-dir /var/lib/etcd
          --listen-client-urls http://127.0.0.1:3379 --advertise-client-urls http://127.0.0.1:3379 --listen-peer-urls http://127.0.0.1:3380;
          test -d /var/lib/etcd/member
      changed_when: true
      when: inventory_hostname == 'master-2'

    - name: "E36: install the distribution's etcd, which starts by itself"
      ansible.builtin.apt:
        name: etcd-server
      when: inventory_hostname == 'master-3'

    - name: Verify that the playbook fails
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.etcd]
        rejected: .

    - name: "E1 E36: all problems are reported"
      ansible.builtin.assert:
        that: reasons | reject('in', ran.stdout ~ ran.stderr) | length == 0
        fail_msg: "{{ reasons | reject('in', ran.stdout ~ ran.stderr) | list }} not in {{ ran.stdout ~ ran.stderr }}"
        quiet: true
      run_once: true
      vars:
        reasons:
          - "master-2: /var/lib/etcd contains the data of member 8e9e05c52164694d of cluster cdf818194e3a8c32"
          - "master-3: /usr/bin/etcd "
          - "/lib/systemd/system/etcd.service and runs"
          - "master-3: port 2379 is in use by etcd"

    - name: No host was changed, and nothing was deleted
      ansible.builtin.shell:
        cmd: "ls -d /etc/etcd /usr/local/bin/etcd; test {{ inventory_hostname }} = master-1 || ls -d /var/lib/etcd/*"
      register: left
      changed_when: false
      failed_when: left.stdout != expected[inventory_hostname]
      vars:
        expected: {master-1: "", master-2: /var/lib/etcd/member, master-3: /var/lib/etcd/default}

    - name: Remove the package, as the message suggests
      ansible.builtin.apt:
        name: etcd-server
        state: absent
        purge: true
      when: inventory_hostname == 'master-3'

    - name: Move the data aside, as the message suggests
      ansible.builtin.command:
        cmd: mv /var/lib/etcd /var/lib/etcd.others
        removes: /var/lib/etcd
