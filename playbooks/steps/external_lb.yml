---
- name: Fail if a VIP is set with an external load balancer
  ansible.builtin.fail:
    msg: "keepalived_virtual_address is set with kube_ha_mode: external (expected only one, or traffic would loop)"
  when: __external and keepalived_virtual_address is defined
  tags: always

- name: Remove keepalived
  ansible.builtin.include_role:
    name: quorum.kube.keepalived
    tasks_from: uninstall
    apply:
      tags: keepalived
  when: "'keepalived' in __obsolete"
  tags: always

- name: Test the load balancer and prepare for haproxy
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    tasks_from: prepare
    apply:
      tags: external_lb
  when: __external
  tags: always

- name: Set up the local haproxy
  ansible.builtin.include_role:
    name: quorum.kube.haproxy
    apply:
      tags: haproxy
  vars:
    haproxy_backends: "{{ __topology.api_servers }}"
    haproxy_bind_addresses: "{{ [__proxy.address] }}"
    haproxy_bind_port: "{{ __proxy.port }}"
  when: __proxy is not none
  tags: always

- name: Set up the selected method
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    apply:
      tags: external_lb
  when: __external
  tags: always

- name: Remove all methods
  ansible.builtin.include_role:
    name: quorum.kube.external_lb
    tasks_from: uninstall
    apply:
      tags: external_lb
  when: "'external_lb' in __obsolete"
  tags: always

- name: Remove haproxy
  ansible.builtin.include_role:
    name: quorum.kube.haproxy
    tasks_from: uninstall
    apply:
      tags: haproxy
  when: "'haproxy' in __obsolete"
  tags: always
