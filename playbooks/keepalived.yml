---
# The endpoint's address, held by one of the hosts of kube_load_balancer (kube_ha_mode: keepalived).
# keepalived is reloaded, never restarted, so the address stays where it is; the hosts reload one after the other, as with haproxy.
# Ansible knows the inventory's variables where it reads `serial` only when a play has run before: the first one reads the site.
- name: Read the site of the balancers
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_load_balancer']) }}"
  gather_facts: false
  tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

- name: Hold the endpoint's address on one host
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_load_balancer']) }}"
  gather_facts: false
  become: true
  order: reverse_inventory
  serial: >-
    {{ kube_load_balancer_serial | default(hostvars[groups | quorum.kube.cluster_hosts(['kube_load_balancer']) | first].kube_load_balancer_serial)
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
        keepalived_interfaces: "{{ __preflight_probe.interfaces | default([]) }}"
      when: __topology.mode == 'keepalived'
      tags: always
