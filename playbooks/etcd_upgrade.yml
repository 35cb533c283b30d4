---
# Brings the members of etcd to etcd_version, one at a time with the leader last, after a snapshot. The rules are those of etcd: one line of
# releases (3.5, 3.6, 3.7) at a time, from a patch that is ready for it.
- name: Upgrade etcd
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [steps/etcd_values.yml]
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml
      vars:
        __roles: [etcd]

  tasks:
    - name: Run the release that is wanted
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: upgrade
        apply:
          tags: [etcd, etcd_upgrade]
      tags: always
