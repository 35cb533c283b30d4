---
- name: Create the script and backup directories
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: root
    group: root
    mode: "{{ item.mode }}"
  loop:
    - {path: "{{ __etcd_backup_script | dirname }}", mode: "0755"}
    - {path: "{{ etcd_backup_dir }}", mode: "0700"}
  loop_control:
    label: "{{ item.path }}"

- name: Write the backup script and its settings
  quorum.kube.config_files:
    files:
      - path: "{{ __etcd_backup_script }}"
        content: "{{ lookup('ansible.builtin.file', 'etcd_backup.py', rstrip=false) }}"
      - path: /etc/etcd/backup.json
        content: "{{ lookup('ansible.builtin.template', 'backup.json.j2') }}"
