---
- name: Ask the cluster
  quorum.kube.etcd_cluster_info:
    members: "{{ __etcd_ask.members }}"
    own: "{{ __etcd_ask.own }}"
    data_dir: "{{ etcd_data_dir }}"
    recorded: "{{ __etcd_recorded }}"
  register: __etcd_cluster

- name: Join the cluster that lives
  ansible.builtin.include_tasks:
    file: join.yml
    apply:
      tags: [etcd, etcd_run]
  when: __etcd_cluster.standing in ['absent', 'lost'] or __etcd_learner

- name: Refuse to make a second cluster
  ansible.builtin.assert:
    that: __etcd_cluster.standing != 'unknown'
    fail_msg: "{{ inventory_hostname }}: {{ __etcd_why.unknown }}"
    quiet: true
