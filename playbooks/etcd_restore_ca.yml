---
# Writes the etcd CA of a backup to a controller that lacks it. Changes nothing in the cluster. See docs/team.md.
#   kube_restore_from  path of the file on the controller (default: the newest in kube_backup_dir)
- name: Verify the backup
  ansible.builtin.import_playbook: backup_verify.yml
  vars: {__needs_only_etcd_ca: true}

- name: Restore the etcd CA
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  run_once: true
  vars_files: [vars/etcd.yml]
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Fail if the backup has no etcd CA of this cluster
      ansible.builtin.assert:
        that: __restore_file.has_etcd_ca and __restore_file.backup.settings.cluster_name == etcd_cluster_name
        fail_msg: "kube_restore_from: no etcd CA of {{ etcd_cluster_name }} in this backup (expected one that has it)"
        quiet: true

    - name: Restore the CA
      ansible.builtin.import_tasks: tasks/restore_etcd_ca.yml

- name: Show the result
  ansible.builtin.import_playbook: plays/result.yml
  vars:
    __text: "the controller has the etcd CA of the backup"
