---
# Checks that the vault password opens a backup, that the file is intact, and that its keys decrypt its Secrets.
# Connects to no host. See docs/backup.md.
#   kube_restore_from  path of the file on the controller (default: the newest in kube_backup_dir), or `repository`,
#                     which also reads all data of the volumes
- name: Check the settings of Ansible
  ansible.builtin.import_playbook: plays/ansible_settings.yml

- name: Verify a backup
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane']) }}"
  gather_facts: false
  run_once: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Verify the backup
      quorum.kube.internal.backup_file:
        step: read
        topology: "{{ __topology }}"
        newest: true
        check_secrets: "{{ not __needs_only_etcd_ca | default(false) }}"
      register: __restore_file

    - name: Show the content
      quorum.kube.internal.result:
        text: >-
          {{ [__restore_file.summary ~ (', with the etcd CA' if __restore_file.has_etcd_ca else ''), __restore_file.key_check]
             | select | join('; ') }}

    # A file can be verified where no repository is reachable, unless that leaves no way to open those of the volumes.
    - name: Verify the data in the repositories of the volumes
      quorum.kube.internal.backup_file:
        step: verify_volumes
        topology: "{{ __topology }}"
      when: __topology.volume_senders | length > 0 and (__restore_file.source | length > 0 or __topology.backup_senders | length == 0)
