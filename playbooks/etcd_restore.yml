---
# Replaces everything that is in etcd by a snapshot, on all members at once.
#   etcd_restore_snapshot  the snapshot, on the controller
#   etcd_restore_confirm   the cluster's name, kube_cluster_name
# Everything is tried, and the restored data lies ready on every member, before the API servers and the members stop. Old data is moved aside.
- name: Try everything that a restore needs
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [steps/etcd_values.yml]
  tags: [always, etcd_restore]
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

    - name: Refuse to restore a part of the members
      ansible.builtin.assert:
        that: __topology.etcd | difference(ansible_play_hosts_all) | length == 0
        fail_msg: >-
          {{ __topology.etcd | difference(ansible_play_hosts_all) | join(', ') }} left out (expected every member in the run:
          those that are not restored can never join)
        quiet: true

  tasks:
    - name: Try the tools and the snapshot
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: restore_check

- name: Stop the API servers
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [always, etcd_restore]
  tasks:
    - name: Stop the API server and its controllers
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: stop_api_servers

- name: Restore the members
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [steps/etcd_values.yml]
  tags: [always, etcd_restore]
  tasks:
    - name: Run the members with the restored data
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: restore

- name: Start the API servers
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [always, etcd_restore]
  tasks:
    - name: Start the API server and its controllers
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: start_api_servers
