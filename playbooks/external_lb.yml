---
# Sets up access to the API if kube_ha_mode is external. In both modes, uninstalls the roles that a host does not need.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: external_lb}

- name: Set up access to the external load balancer
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [vars/external_lb.yml]
  vars:
    __external: "{{ __topology.mode == 'external' }}"
    __proxy: "{{ __topology.external_lb_proxies.get(inventory_hostname) }}"
    __external_roles: "{{ ['external_lb', 'haproxy'] if __proxy else ['external_lb'] }}"
    __vip_roles: "{{ ['haproxy', 'keepalived'] if inventory_hostname in __topology.load_balancers else [] }}"
    # If preflight ran, its result saves inspecting hosts that have nothing to uninstall.
    __installed: "{{ __preflight_probe.installed_roles | default(['external_lb', 'haproxy', 'keepalived']) }}"
    __obsolete: "{{ __installed | difference(__external_roles if __external else __vip_roles) }}"
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml
      vars:
        __roles: [haproxy, external_lb]

    - name: Check the API endpoint
      ansible.builtin.import_tasks: tasks/same_endpoint.yml

    - name: Set up the needed roles and remove the others
      ansible.builtin.include_tasks: tasks/external_lb.yml
      when: __external or __obsolete | length > 0
      tags: always

- name: End the run
  ansible.builtin.import_playbook: plays/end.yml
