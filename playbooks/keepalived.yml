---
# Sets up the virtual IP on the hosts of kube_load_balancer if kube_ha_mode is keepalived.
# The first play is separate, because `serial` can read hostvars only after a play has run.
- name: Load the topology for keepalived
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_load_balancer']) }}"
  gather_facts: false
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: steps/topology.yml

- name: Set up keepalived
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_load_balancer']) }}"
  gather_facts: false
  become: true
  order: reverse_inventory
  serial: >-
    {{ kube_load_balancer_serial
    | default(hostvars[groups | quorum.kube.cluster_hosts(['kube_load_balancer']) | first].kube_load_balancer_serial)
    | default('100%') }}
  tasks:
    - name: Set up keepalived
      ansible.builtin.include_role:
        name: quorum.kube.keepalived
        apply:
          tags: keepalived
      vars:
        keepalived_hosts: "{{ __topology.load_balancer_hosts }}"
        keepalived_virtual_address: "{{ __topology.address }}"
        keepalived_cluster_name: "{{ __topology.cluster_name }}"
        keepalived_vrid: "{{ __topology.vrid }}"
      when: __topology.mode == 'keepalived'
      tags: always
