---
# Says how the members of etcd are and changes nothing.
- name: Say how etcd is
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [steps/etcd_values.yml]
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Ask the members
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: status
        apply:
          tags: [etcd, etcd_status]
      tags: always

    - name: Show the members
      ansible.builtin.debug:
        msg: "{{ (__views | first).members | quorum.kube.etcd_table(__days) }}"
      vars:
        __views: "{{ ansible_play_hosts | map('extract', hostvars, 'etcd_cluster') | selectattr('answering') | list or [etcd_cluster] }}"
        __days: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'etcd_certificate_days'))) }}"
      run_once: true
