---
# Sets up access to the API if kube_ha_mode is external. In every mode, uninstalls the roles that a host does not need.
- name: Set up access to the external load balancer
  hosts: "{{ groups | quorum.kube.cluster_hosts(only=__scope | default(none)) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/external_lb.yml]
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml
      vars:
        __roles: [haproxy, external_lb]

    - name: Skip the hosts without work
      ansible.builtin.meta: end_host
      when: "'external_lb' in __skipped | default([])"
      tags: always

    - name: Check the API endpoint
      ansible.builtin.import_tasks: ../tasks/same_endpoint.yml

    - name: Set up the needed roles and remove the others
      ansible.builtin.include_tasks: ../tasks/external_lb.yml
      when: __external or __obsolete | length > 0
      tags: always
