---
# Gives the members of etcd room, one at a time with the leader last, and heals a cluster that is full and read-only.
- name: Maintain etcd
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [steps/etcd_values.yml]
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Give the members room
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: maintenance
        apply:
          tags: [etcd, etcd_maintenance]
      tags: always
