---
# What a host gets in the mode external, and what is taken away from one on which the site has no use for it any more.
- name: Refuse an address of our own beside the provider's
  ansible.builtin.assert:
    that: keepalived_virtual_address is not defined or not __external
    fail_msg: >-
      keepalived_virtual_address is set beside kube_ha_mode: external (expected one of them): traffic would go around between
      the provider's balancer and an address of our own
    quiet: true
  tags: always

- name: Take away keepalived where the host holds no address of our own
  ansible.builtin.include_role:
    name: quorum.kube.keepalived
    tasks_from: uninstall
    apply:
      tags: keepalived
  when: (__external or not __balancing) and 'keepalived' in __set_up
  tags: always

- name: Measure the balancer and prepare for haproxy
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    tasks_from: prepare
    apply:
      tags: external_lb
  when: __external
  tags: always

- name: Set up this host's own haproxy
  ansible.builtin.include_role:
    name: quorum.kube.haproxy
    apply:
      tags: haproxy
  vars:
    haproxy_backends: "{{ __topology.api_servers }}"
    haproxy_bind_addresses: "{{ [__proxy.address] }}"
    haproxy_bind_port: "{{ __proxy.port }}"
  when: __external and __proxy is not none
  tags: always

- name: Put the chosen way in place and take the others away
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    apply:
      tags: external_lb
  when: __external
  tags: always

- name: Take every way away
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    tasks_from: uninstall
    apply:
      tags: external_lb
  when: not __external and 'external_lb' in __set_up
  tags: always

- name: Take away a haproxy that this host does not need
  ansible.builtin.include_role:
    name: quorum.kube.haproxy
    tasks_from: uninstall
    apply:
      tags: haproxy
  when: __proxy is none and (__external or not __balancing) and 'haproxy' in __set_up
  tags: always
