---
# Takes a snapshot of etcd, restores it into a throw-away member, copies it to the controller, and lets each member do so by a timer.
- name: Back up etcd
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [steps/etcd_values.yml]
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Take a snapshot that is known to restore
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: backup
        apply:
          tags: [etcd, etcd_backup]
      tags: always
