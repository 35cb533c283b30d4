---
# Saves the whole cluster in one file on the controller, encrypted with the vault password of the run.
# Then sends the cluster and its volumes to their repositories, if the inventory has any.
# One healthy control plane node and one etcd member are enough. See docs/backup.md.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: backup, __lock: false}

- name: Back up the cluster
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [vars/etcd.yml]
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

  tasks:
    - name: Save the backup
      ansible.builtin.import_tasks: tasks/backup.yml

# The cluster comes first, so that each volume that it knows is in the later backup of its node.
- name: Send the backups to the repositories
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane', 'kube_node']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [vars/backup_repository.yml]
  tags: always
  vars:
    ansible_ssh_transfer_method: piped
    __saved: >-
      {{ groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane']) | map('extract', hostvars)
         | selectattr('__backup_file.msg', 'defined') | map(attribute='__backup_file') | first | default({}) }}
  tasks:
    - name: Stop in check mode, or if the snapshot has failed
      ansible.builtin.meta: end_play
      when: __saved | length == 0

    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Send the cluster, and wait for the upload
      quorum.kube.internal.backup_upload:
        job: cluster
        url: "{{ backup_repository_url }}"
      when: inventory_hostname == __saved.sender | default('')
      register: __cluster_upload
      failed_when: false
      ignore_unreachable: true

    - name: Send the volumes, and wait for the uploads (large volumes can take hours)
      quorum.kube.internal.backup_upload:
        job: volumes
        url: "{{ backup_repository_volume_repository.url }}"
      when: __saved.path is defined and inventory_hostname in __topology.volume_senders
      register: __volume_upload
      failed_when: false
      ignore_unreachable: true

    - name: Show the result
      quorum.kube.internal.backup_file:
        step: result
        topology: "{{ __topology }}"
        saved: "{{ __saved }}"
        registered: __volume_upload
      run_once: true
