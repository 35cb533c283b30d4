---
# Like load_balancer.yml, but it removes nothing and leaves /etc/hosts alone.
- name: Add the external load balancer's address for haproxy
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    tasks_from: prepare
  when:
    - __topology.mode == 'external' and __topology.external_lb_method == 'local_address'
    - inventory_hostname in __change.binds

# The load balancers do not check each other meanwhile, because they may have no port in common.
- name: Set up haproxy for both endpoints
  ansible.builtin.include_role:
    name: quorum.kube.haproxy
  vars:
    haproxy_load_balancers: []
    haproxy_backend_ca_hosts: >-
      {{ [] if inventory_hostname in __topology.control_plane + __topology.nodes else __change.control_plane }}
    haproxy_bind_addresses: ["{{ __change.binds[inventory_hostname][0].address }}"]
    haproxy_bind_port: "{{ __change.binds[inventory_hostname][0].port }}"
    haproxy_additional_binds: "{{ __change.binds[inventory_hostname][1:] }}"
    # Only for the load balancers, and not for the local haproxy of a node.
    haproxy_extra_config: >-
      {{ hostvars[inventory_hostname].haproxy_extra_config | default('')
         if inventory_hostname in __change.peers | map(attribute='name') else '' }}
  when: inventory_hostname in __change.binds

# The hosts that have the VIP go first: a new one that received no advertisements would claim it, too.
- name: Set up keepalived on the present load balancers
  ansible.builtin.include_role:
    name: quorum.kube.keepalived
  vars: &keepalived
    keepalived_hosts: "{{ __change.peers }}"
    keepalived_previous_addresses: "{{ __change.previous_vips }}"
  when: inventory_hostname in __change.routers

- name: Set up keepalived on the new load balancers
  ansible.builtin.include_role:
    name: quorum.kube.keepalived
  vars: *keepalived
  when: inventory_hostname in __change.peers | map(attribute='name') | difference(__change.routers)

- name: Set up the method for the external load balancer
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    tasks_from: components
  when: __topology.mode == 'external' and inventory_hostname in __change.control_plane
