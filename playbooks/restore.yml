---
# Restores a cluster on blank hosts, from a backup. See docs/restore.md.
#   kube_restore_from     path of the file on the controller, or `repository` for the newest in kube_backup_repository
#   kube_confirm          restore:CLUSTER; otherwise the run ends with its plan
- name: Check the settings of Ansible
  ansible.builtin.import_playbook: plays/ansible_settings.yml

- name: Check the backup and the hosts
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: always
  vars_files: [vars/node_volumes.yml]
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

  tasks:
    - name: Fail if tags select a part of the restore
      ansible.builtin.assert:
        that: ansible_run_tags | list == ['all'] and ansible_skip_tags | length == 0
        fail_msg: "--tags or --skip-tags (expected neither; to continue an interrupted restore, repeat the whole run)"
        quiet: true
      run_once: true

    - name: Verify the backup
      quorum.kube.internal.backup_file:
        step: read
        topology: "{{ __topology }}"
      run_once: true
      register: __restore_file

    - name: Get the state of the host
      quorum.kube.internal.cluster_restore_info:
        backup: "{{ __restore_file.backup }}"
        api_port: "{{ __topology.api_port }}"
        source: "{{ __topology.source }}"
      register: __restore_host
      ignore_unreachable: true
      any_errors_fatal: false

    - name: Get the volumes of the node
      quorum.kube.internal.volumes_info:
        data_dir: "{{ __topology.by_name[inventory_hostname].data_dir }}"
        sftp_url: "{{ __sftp_url }}"
      when: __sftp_url | length > 0 or __topology.by_name[inventory_hostname].node_name in __restore_file.backup.volumes | map(attribute='node')
      register: __node_volumes
      ignore_unreachable: true
      any_errors_fatal: false

    - name: Stop if a task has failed on a host
      ansible.builtin.import_tasks: tasks/next_batch.yml

    - name: Check the hosts and show the plan
      quorum.kube.internal.backup_file:
        step: plan_restore
        topology: "{{ __topology }}"
        backup: "{{ __restore_file.backup }}"
        registered: __restore_host
      run_once: true
      register: __restore

    # The plan has checked these workers.
    - name: Enable kubeadm init despite surviving workers
      ansible.builtin.set_fact:
        kubeadm_init_confirm: true
      run_once: true

- name: Restore the cluster, or in check mode only run preflight
  ansible.builtin.import_playbook: "{{ 'plays/preflight.yml' if ansible_check_mode else 'plays/restore.yml' }}"

- name: Check the result
  ansible.builtin.import_playbook: plays/volumes_left.yml
  vars: {__volumes: "{{ __restore.volumes }}"}
