---
# A balancer that exists stands before the API servers (public cloud). Each host gets a way around it by which every connection answers;
# in the mode keepalived all of that is taken away again.
- name: Reach the API through the provider's balancer
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars:
    __external: "{{ __topology.mode == 'external' }}"
    __settings:
      method: "{{ __topology.external_lb_method }}"
      name: "{{ __topology.name or '' }}"
      address: "{{ __topology.address }}"
      port: "{{ __topology.port }}"
      backends: "{{ __topology.api_servers }}"
      proxy_address: "{{ __topology.external_lb_proxy_address }}"
      proxy_port: "{{ __topology.external_lb_proxy_port }}"
    __proxy: "{{ (__settings | quorum.kube.external_lb_plan(inventory_hostname)).proxy if __external else none }}"
    __balancing: "{{ inventory_hostname in __topology.load_balancers }}"
    # What preflight has seen in the same run, so that a host which has nothing is not asked again.
    __set_up: "{{ __preflight_probe.installed_roles | default(['external_lb', 'haproxy', 'keepalived']) }}"
    __unneeded: "{{ __set_up | difference(['haproxy', 'keepalived'] if __balancing else []) }}"
    external_lb_method: "{{ __settings.method }}"
    external_lb_name: "{{ __settings.name }}"
    external_lb_address: "{{ __settings.address }}"
    external_lb_port: "{{ __settings.port }}"
    external_lb_backends: "{{ __settings.backends }}"
    external_lb_proxy_address: "{{ __settings.proxy_address }}"
    external_lb_proxy_port: "{{ __settings.proxy_port }}"
  pre_tasks:
    - name: Read the site
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Give this host its way, and take away what it does not need
      ansible.builtin.include_tasks: steps/external_lb.yml
      when: __external or __unneeded | length > 0
      tags: always
