---
# etcd on the hosts of the group etcd (on the control plane without such a group), and the API servers' certificates for it.
# Nothing happens where nobody wants it: with kube_bootstrap none and no group etcd, or with kube_etcd stacked.
# A mistake on one host stops all of them before anything changes; a host that is down does not, but then no other member is restarted.
# A change goes from member to member, the leader last.
# Ansible knows the inventory's variables where it reads `serial` only when a play has run before: the first one reads the site.
- name: Read the site of etcd
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml
      vars:
        __roles: [etcd]

- name: Run etcd
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  max_fail_percentage: 0
  serial: >-
    {{ kube_etcd_serial | default(hostvars[groups | quorum.kube.cluster_hosts(['etcd']) | first].kube_etcd_serial)
    | default('100%') }}
  vars_files: [steps/etcd_values.yml]
  tasks:
    - name: Set up etcd
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        apply:
          tags: etcd
      when: __topology.etcd_mode == 'external'
      tags: always

- name: Let the API servers reach etcd
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_control_plane']) }}"
  gather_facts: false
  become: true
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml
      vars:
        __roles: [etcd]

  tasks:
    - name: Give the API server its certificate for etcd
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: client
        apply:
          tags: etcd
      vars:
        etcd_cluster_name: "{{ __topology.cluster_name }}"
      when: __topology.etcd_mode == 'external'
      tags: always
