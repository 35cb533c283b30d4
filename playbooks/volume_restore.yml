---
# Restores local-path volumes from the repositories of their nodes: those whose directories are missing, or else those of
# kube_restore_claims. See docs/volume_backup.md.
#   kube_restore_claims   NAMESPACE/CLAIM whose files to replace; without the next variable, the run lists their snapshots
#   kube_restore_from     repository:ID
#   kube_confirm          volume_restore:CLUSTER; otherwise a replacement ends with its plan
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: volume_restore}

- name: Plan the restore
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: always
  vars_files: [vars/node_volumes.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Get the volumes of the cluster
      quorum.kube.internal.volumes_info:
        cluster: true
        claims: "{{ __topology.restore_claims }}"
      loop: "{{ __topology.control_plane }}"
      loop_control:
        break_when: __cluster_volumes.volumes is defined
      delegate_to: "{{ item }}"
      # With run_once, an unreachable delegate removes all hosts from the run, despite ignore_unreachable.
      when: inventory_hostname == ansible_play_batch[0]
      register: __cluster_volumes
      failed_when: false
      ignore_unreachable: true

    - name: Get the volumes of the node
      quorum.kube.internal.volumes_info:
        data_dir: "{{ __topology.by_name[inventory_hostname].data_dir }}"
        sftp_url: "{{ __sftp_url }}"
      register: __node_volumes
      failed_when: false
      ignore_unreachable: true

    - name: Check and show the plan
      quorum.kube.internal.plan:
        operation: volume_restore
        results: __cluster_volumes
      run_once: true
      register: __volume_plan
      failed_when: false

    - name: Stop if the plan has errors
      ansible.builtin.include_tasks: tasks/stop.yml
      vars:
        __reason: "{{ __volume_plan.msg }}"
      when: __volume_plan.volumes is not defined

- name: Restore the volumes
  ansible.builtin.import_playbook: plays/volume_restore.yml
  vars: {__volumes: "{{ __volume_plan.volumes }}"}

- name: End the run
  ansible.builtin.import_playbook: plays/end.yml

- name: Check the result
  ansible.builtin.import_playbook: plays/volumes_left.yml
  vars: {__volumes: "{{ __volume_plan.volumes }}"}
