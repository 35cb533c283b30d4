---
# Deletes the backups in kube_backup_repository and of the volumes that kube_backup_keep does not keep, with restic on the controller.
# Connects to no host. With kube_backup_append_only, only this playbook deletes backups. See docs/backup_protection.md.
- name: Check the settings of Ansible
  ansible.builtin.import_playbook: plays/ansible_settings.yml

- name: Prune the repository
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  run_once: true
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Delete the expired backups
      quorum.kube.internal.backup_file:
        step: prune
        topology: "{{ __topology }}"
