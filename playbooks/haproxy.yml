---
# The balancer over the API servers, on the hosts of kube_load_balancer, where the endpoint's address is our own (kube_ha_mode: keepalived).
# haproxy itself accepts a host's configuration before that host's is replaced, and the hosts reload one after the other, the last one first.
# Ansible knows the inventory's variables where it reads `serial` only when a play has run before: the first one reads the site.
- name: Read the site of the balancers
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_load_balancer']) }}"
  gather_facts: false
  tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

- name: Balance over the API servers
  hosts: "{{ groups | quorum.kube.cluster_hosts(['kube_load_balancer']) }}"
  gather_facts: false
  become: true
  order: reverse_inventory
  serial: >-
    {{ kube_load_balancer_serial | default(hostvars[groups | quorum.kube.cluster_hosts(['kube_load_balancer']) | first].kube_load_balancer_serial)
    | default('100%') }}
  vars:
    __addresses: "{{ [__topology.address] + __topology.hosts | map(attribute='address') }}"
  tasks:
    - name: Set up haproxy
      ansible.builtin.include_role:
        name: quorum.kube.haproxy
        apply:
          tags: haproxy
      vars:
        haproxy_backends: "{{ __topology.api_servers }}"
        haproxy_load_balancers: "{{ __topology.load_balancer_hosts }}"
        haproxy_bind_addresses: "{{ [__topology.address] if __topology.address_only else ['::'] if __addresses | select('search', ':') else ['*'] }}"
        haproxy_bind_nonlocal: "{{ __topology.address_only }}"
        haproxy_bind_port: "{{ __topology.port }}"
      when: __topology.mode == 'keepalived'
      tags: always
