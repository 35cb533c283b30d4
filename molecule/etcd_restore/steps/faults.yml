---
- name: Stop a member and its timer, and leave the manifest of an interrupted restore
  ansible.builtin.shell:
    cmd: |
      install -D /dev/null /etc/kubernetes/quorum.kube.stopped/kube-apiserver.yaml
      touch /var/backups/etcd/etcd-example-20190101T000000Z-r1.db
      systemctl stop etcd etcd-backup.timer
  delegate_to: master-3
  changed_when: true

- name: Run a backup on a full disk
  ansible.builtin.shell:
    cmd: set -e; mount -t tmpfs -o size=1m full /var/backups/etcd; ! systemctl start etcd-backup
  delegate_to: master-2
  changed_when: true

- name: A backup of 150 MB needs less than 80 MB of memory, while a member is down
  ansible.builtin.shell:
    cmd: |
      set -e
      python3 -c "print('x' * 1500000)" > /run/big
      for i in $(seq 100); do {{ etcdctl }} put /big/$i < /run/big >/dev/null; done
      python3 -c "import os, resource as r; os.system('{{ program }} save'); print(r.getrusage(r.RUSAGE_CHILDREN)[2])"
      etcdutl snapshot status -w json /var/backups/etcd/etcd-example-*.db
  register: large
  changed_when: true
  failed_when: >-
    large.rc != 0 or outputs[0].size < 150000000 or outputs[1] > 80000 or outputs[0].revision != outputs[2].revision
    or outputs[0].members | map(attribute='name') != groups.kube_control_plane
  vars:
    outputs: "{{ large.stdout_lines | map('from_json') }}"

- name: Run status and preflight
  ansible.builtin.command:
    argv: "{{ run + ['quorum.kube.status', 'quorum.kube.preflight', '--limit=kube_control_plane', '-v'] }}"
  delegate_to: localhost
  become: false
  register: status
  changed_when: false
  failed_when: status.rc != 2

- name: They show the age of the last good backup and every fault
  ansible.builtin.assert:
    that: status.stdout is search(item)
    fail_msg: "{{ status.stdout_lines }}"
    quiet: true
  loop:
    - "last good etcd backup: [0-9] min ago on master-1"
    - "etcd on master-3 is unhealthy: .*Connection refused"
    - "etcd backup on master-2: the last attempt failed: /var/backups/etcd: [01] MiB free"
    - "etcd backup on master-3: etcd-backup.timer is stopped"
    - "etcd backup on master-3: a scheduled snapshot is missing .last good one: [0-9]+ days ago"
    - the control plane on master-3 is stopped
    - error +master-3 +/etc/kubernetes +manifests in

- name: Verify that reset keeps one of the two members that still run
  ansible.builtin.command:
    argv: "{{ run + ['quorum.kube.reset', '--tags=etcd', '--limit=master-1', '-e', 'kube_reset_confirm=example'] }}"
  delegate_to: localhost
  become: false
  register: rejected
  changed_when: false
  failed_when: rejected.rc == 0 or 'etcd would lose its quorum' not in rejected.stdout ~ rejected.stderr

- name: Stop the second member
  ansible.builtin.systemd_service:
    name: etcd
    state: stopped
  delegate_to: master-2

- name: Uninstall removes the held packages
  ansible.builtin.command:
    argv: "{{ run + ['quorum.kube.reset', '--tags=etcd', '--limit=master-1', '-e', 'kube_reset_confirm=example'] }}"
  delegate_to: localhost
  become: false
  changed_when: true

- name: No hold, binary or backup script remains
  ansible.builtin.shell:
    cmd: apt-mark showhold; ls -d /usr/bin/etcd* /etc/etcd /etc/systemd/system/etcd* /usr/local/lib/quorum.kube
  register: left
  changed_when: false
  failed_when: left.stdout != ''
