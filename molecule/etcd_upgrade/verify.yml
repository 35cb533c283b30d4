---
- name: Upgrade from 3.5 to 3.7 and downgrade under load, then fill and repair the cluster
  hosts: master-1
  gather_facts: false
  become: true
  vars:
    directory: "{{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}"
    run: >-
      {{ ['ansible-playbook', '--extra-vars=@' ~ directory ~ '/../etcd_restore/steps/values.yml', '--extra-vars=etcd_quota_bytes=33554432']
      + ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}
    addresses: "{{ groups.kube_control_plane | map('extract', hostvars, 'ansible_host') }}"
    members: "{{ dict(groups.kube_control_plane | zip(addresses)) | dict2items('name', 'address') }}"
    pki: /etc/etcd/pki
    etcdctl: "etcdctl --endpoints=https://127.0.0.1:2379 --cacert={{ pki }}/ca.crt --cert={{ pki }}/health.crt --key={{ pki }}/health.key"
  tasks:
    - name: Start the writer
      ansible.builtin.include_tasks: ../etcd/steps/write.yml

    - name: "E18: skipping a minor version is rejected, and nothing has changed"
      ansible.builtin.command:
        argv: "{{ run + ['quorum.kube.etcd_upgrade', '-e', 'etcd_version=3.7.3'] }}"
      delegate_to: localhost
      become: false
      register: far
      changed_when: false
      failed_when: >-
        far.rc == 0 or (far.stdout ~ far.stderr) is not search('one minor version at a time. 3.6.14 first') or far.stdout is search('changed=[1-9]')

    - name: Kill an upgrade that has changed its first member
      ansible.builtin.include_tasks: steps/killed.yml
      vars:
        release: 3.6.14
        others: 3.5.33

    - name: From 3.5 to 3.6 and from 3.6 to 3.7, a snapshot before each
      ansible.builtin.command:
        argv: "{{ run + ['quorum.kube.etcd_upgrade', '-e', 'etcd_version=' ~ item] }}"
      delegate_to: localhost
      become: false
      changed_when: true
      loop: [3.6.14, 3.7.3]

    - name: "Every member runs 3.7"
      quorum.kube.etcd_cluster_info:
        members: "{{ members }}"
      register: upgraded
      failed_when: "not upgraded.healthy or upgraded.members | map(attribute='status.version') | unique != ['3.7.3']"

    - name: "E19: the last version has logged no warning about a flag"
      ansible.builtin.shell:
        cmd: journalctl -q -o cat -u etcd _PID=$(systemctl show -P MainPID etcd)
      register: log
      changed_when: false
      failed_when: log.stdout is not search('etcd-version') or log.stdout | lower is search('deprecated|unknown flag|unrecognized')

    - name: Kill a downgrade that has changed its first member
      ansible.builtin.include_tasks: steps/killed.yml
      vars:
        release: 3.6.14
        others: 3.7.3

    - name: Downgrade by one minor version
      ansible.builtin.command:
        argv: "{{ run + ['quorum.kube.etcd_upgrade', '-e', 'etcd_version=3.6.14', '-e', 'etcd_downgrade_allowed=true'] }}"
      delegate_to: localhost
      become: false
      changed_when: true

    - name: No acknowledged write is lost, and each election was planned
      ansible.builtin.include_tasks: ../etcd/steps/written.yml
      vars:
        step: the upgrades

    - name: Every member runs 3.6 again
      quorum.kube.etcd_cluster_info:
        members: "{{ members }}"
      register: downgraded
      failed_when: "not downgraded.healthy or downgraded.members | map(attribute='status.version') | unique != ['3.6.14']"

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
      ansible.builtin.command:
        argv: "{{ run + ['quorum.kube.etcd_maintenance', '-v'] }}"
      delegate_to: localhost
      become: false
      register: healed
      changed_when: true
      failed_when: healed.rc != 0 or healed.stdout is not search('disarm')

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

    - name: The table of members
      ansible.builtin.command:
        argv: "{{ run + ['quorum.kube.etcd_status'] }}"
      delegate_to: localhost
      become: false
      register: table
      changed_when: false
      failed_when: table.rc != 0 or table.stdout is not search('master-3 +(leader|follower) +3.6.14 .* 36[45][0-9]  healthy')
