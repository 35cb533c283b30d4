---
# Installs the timers for kube_backup_repository and kube_volume_repository, or removes them, and sends the backups that are due.
# With -e backup_repository_now=true, it always sends one. See docs/backup.md.
- name: Set up the backups in the repository
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node'], only=__scope | default(none)) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/backup_repository.yml]
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Skip the hosts without work
      ansible.builtin.meta: end_host
      when: "'backup_repository' in __skipped | default([])"
      tags: always

    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml
      vars:
        __hosts_have_ended: true
        __roles: [backup_repository]

  tasks:
    - name: Set up the backups in the repository
      ansible.builtin.import_role:
        name: quorum.kube.backup_repository
        rolespec_validate: false  # The topology has validated the variables, and an error would show the secrets.
