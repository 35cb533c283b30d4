---
- name: Upgrade to the next minor version under load, then fill and repair the cluster
  hosts: master-1
  gather_facts: false
  become: true
  vars:
    addresses: "{{ groups.kube_control_plane | map('extract', hostvars, 'ansible_host') }}"
    members: "{{ dict(groups.kube_control_plane | zip(addresses)) | dict2items('name', 'address') }}"
    pki: /etc/etcd/pki
    etcdctl: "etcdctl --endpoints=https://127.0.0.1:2379 --cacert={{ pki }}/ca.crt --cert={{ pki }}/health.crt --key={{ pki }}/health.key"
  tasks:
    - name: Start the writer
      ansible.builtin.include_tasks: steps/write.yml

    - name: Upgrade the members
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.etcd_upgrade]

    - name: Every member runs the new version
      quorum.kube.internal.etcd_cluster_info:
        members: "{{ members }}"
      register: upgraded
      failed_when: "not upgraded.healthy or upgraded.members | map(attribute='status.version') | unique != [etcd_version]"

    - name: "E19: the new version has logged no warning about a flag"
      ansible.builtin.shell:
        cmd: journalctl -q -o cat -u etcd _PID=$(systemctl show -P MainPID etcd)
      register: log
      changed_when: false
      failed_when: log.stdout is not search('etcd-version') or log.stdout | lower is search('deprecated|unknown flag|unrecognized')

    - name: No acknowledged write is lost, and each election was planned
      ansible.builtin.include_tasks: steps/written.yml
      vars:
        step: the upgrade

    - name: "E21: fill the cluster until it is read-only"
      ansible.builtin.shell:
        cmd: |
          python3 -c "print('x' * 1000000)" > /run/big
          for i in $(seq 80); do {{ etcdctl }} put /big < /run/big 2>&1 || exit 0; done
          exit 1
      register: filled
      changed_when: true
      failed_when: filled.rc != 0 or filled.stdout is not search('database space exceeded')

    - name: "E21: compact, defragment one by one, disarm"
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.etcd_maintenance]

    - name: "E21: a write succeeds, no alarm is left, and the files have shrunk"
      ansible.builtin.shell:
        cmd: "{{ etcdctl }} put /after 1 && {{ etcdctl }} alarm list"
      register: after
      changed_when: true
      failed_when: after.rc != 0 or after.stdout != 'OK'

    - name: A second maintenance has nothing to do
      quorum.kube.internal.etcd_defrag:
        members: "{{ members }}"
      register: again
      failed_when: again is changed or again.sizes.values() | map(attribute='after') | max > 30000000
