---
- name: Stop the backup timer and a running backup
  ansible.builtin.command:
    argv: "{{ ['systemctl'] + item | split }}"
    removes: /etc/systemd/system/etcd-backup.timer
  loop: [disable etcd-backup.timer, stop etcd-backup.*, reset-failed etcd-backup.*]

- name: Remove the backup timer
  quorum.kube.internal.remove_files:
    files:
      - /var/lib/quorum.kube/etcd-backup.timer.taken
      - /var/lib/systemd/timers/stamp-etcd-backup.timer
      - /etc/systemd/system/etcd-backup.timer
      - /etc/systemd/system/etcd-backup.service
