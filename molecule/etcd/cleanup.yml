---
- name: Removal of etcd
  hosts: etcd
  gather_facts: false
  become: true
  tasks:
    - name: Uninstall
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: uninstall

    - name: Only the data remains, moved aside
      ansible.builtin.shell:
        cmd: >-
          ls -d /etc/etcd /etc/kubernetes/etcd /usr/local/bin/etcd* /etc/systemd/system/etcd* /var/lib/etcd /var/lib/quorum.kube/etcd* 2>/dev/null;
          ls -d /usr/local/lib/quorum.kube /etc/systemd/system/timers.target.wants/etcd* 2>/dev/null;
          ls -d /var/lib/etcd.removed-*/member/snap/db >/dev/null || echo "the data is gone"; pgrep -x etcd
      register: left
      changed_when: false
      failed_when: left.stdout | length > 0
