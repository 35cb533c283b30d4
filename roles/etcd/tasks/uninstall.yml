---
- name: Look for what this role has set up
  ansible.builtin.command:
    argv: "{{ ['ls', '-1d', __etcd_backup_timer, etcd_client_dir ~ '/client.crt'] + __etcd_own_traces }}"
  register: __etcd_found
  changed_when: false
  failed_when: false
  check_mode: false
  tags: [etcd, etcd_uninstall]

- name: Take the member back
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: [etcd, etcd_uninstall]
  when: __etcd_own_traces | intersect(__etcd_found.stdout_lines) | length > 0
  tags: [etcd, etcd_uninstall]

- name: Remove the API server's files, and the folder of Kubernetes when nobody else has files there
  quorum.kube.remove_files:
    files: ["{{ etcd_client_dir }}"]
    directories: [/etc/kubernetes]
  when: etcd_client_dir ~ '/client.crt' in __etcd_found.stdout_lines
  tags: [etcd, etcd_uninstall]
