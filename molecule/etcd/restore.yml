---
- name: Backup and restore
  hosts: master-1
  gather_facts: false
  become: true
  vars:
    addresses: "{{ groups.kube_control_plane | map('extract', hostvars, 'ansible_host') }}"
    members: "{{ dict(groups.kube_control_plane | zip(addresses)) | dict2items('name', 'address') }}"
    etcdctl: etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/pki/ca.crt --cert=/etc/etcd/pki/health.crt --key=/etc/etcd/pki/health.key
    program: python3 /usr/local/lib/quorum.kube/etcd_backup.py
  tasks:
    - name: Write a hundred keys
      ansible.builtin.shell:
        cmd: for i in $(seq 100); do {{ etcdctl }} put /registry/key-$i $i >/dev/null || exit 1; done
      changed_when: true

    - name: "E14: save a verified snapshot and copy it to the controller"
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: [quorum.kube.etcd_backup]

    - name: "E10: the timer retains the three newest snapshots by name, and unrelated files"
      ansible.builtin.shell:
        cmd: |
          set -e -o pipefail
          cd /var/backups/etcd
          first=$(ls etcd-example-*.db | tail -n 1)
          cp $first etcd-example-20190101T000000Z-r6.db
          cp $first etcd-example-20200101T000000Z-r5.db
          cp $first etcd-other-20180101T000000Z-r5.db
          touch -d 2040-01-01 etcd-example-20190101T000000Z-r6.db
          touch -d 2001-01-01 $first
          systemctl start etcd-backup.service
          ls -1 *.db
        executable: /bin/bash
      register: kept
      changed_when: true
      failed_when: >-
        kept.rc != 0 or kept.stdout_lines | length != 4 or '20190101' in kept.stdout
        or 'etcd-other-20180101T000000Z-r5.db' not in kept.stdout

    - name: "E23: environment variables have no effect"
      ansible.builtin.command:
        cmd: "{{ program }} list"
      environment:
        ETCDCTL_ENDPOINTS: https://127.0.0.1:1
      changed_when: false

    - name: A failed backup reports the reason and leaves no file
      ansible.builtin.shell:
        cmd: |
          python3 -c "print(open('/etc/etcd/backup.json').read().replace(':2379', ':1'))" > /run/nowhere.json
          {{ program }} save --settings /run/nowhere.json
          ls -A /var/backups/etcd
      register: vain
      changed_when: false
      failed_when: vain.stdout is not search('no healthy member among .*0 respond') or '.part' in vain.stdout

    - name: Verify that git add finds neither the CA nor the snapshots
      ansible.builtin.shell:
        cmd: >-
          set -e; mkdir -p project; cp -a etcd-ca etcd-backup project; cd project; git init -q; git add .; git ls-files
        chdir: "{{ lab_dir }}/controller"
      delegate_to: localhost
      become: false
      register: added
      changed_when: false
      failed_when: added.rc != 0 or added.stdout != ''

    - name: Find the copy
      ansible.builtin.find:
        paths: "{{ etcd_backup_copy_dir }}"
        patterns: "*.db"
      delegate_to: localhost
      become: false
      register: found

    - name: Write after the snapshot
      ansible.builtin.shell:
        cmd: "{{ etcdctl }} put /registry/key-late 1 && {{ etcdctl }} del /registry/key-1 && {{ etcdctl }} del /registry/key-2"
      changed_when: true

    - name: Restore the snapshot
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments:
          - quorum.kube.etcd_restore
          - --extra-vars=kube_confirm=etcd_restore:example etcd_restore_snapshot={{ found.files | map(attribute='path') | max }}

    - name: "E14 E15: the keys are back at a higher revision, and older revisions are compacted"
      ansible.builtin.shell:
        cmd: |
          {{ etcdctl }} get /registry/key- --prefix --count-only -w fields
          {{ etcdctl }} endpoint status -w fields
          timeout 5 {{ etcdctl }} watch /registry/ --prefix --rev=103 2>&1
          ls -d /var/lib/etcd.before-*
      register: restored
      changed_when: false
      failed_when: >-
        restored.stdout is not search('.Count. : 100\n') or restored.stdout is not search('Revision. : 1000[0-9]{6}')
        or restored.stdout is not search('required revision has been compacted') or restored.stdout is not search('/var/lib/etcd.before-2')

    - name: All members are healthy
      quorum.kube.internal.etcd_cluster_info:
        members: "{{ members }}"
      register: whole
      failed_when: not whole.healthy
