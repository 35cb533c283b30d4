---
- name: Fail if a VIP is set with an external load balancer
  ansible.builtin.fail:
    msg: "keepalived_virtual_address is set with kube_ha_mode: external (expected only one, or traffic would loop)"
  when: __external and hostvars[inventory_hostname].keepalived_virtual_address is defined
  tags: always

- name: Verify that the VIP survives the removal of keepalived
  when: __topology.mode == 'keepalived' and 'keepalived' in __obsolete and not ansible_check_mode
  tags: always
  block:
    - name: Check whether this host holds the VIP
      quorum.kube.internal.load_balancer_info: &keepalived
        address: "{{ __topology.address }}"
        units: [keepalived]
      register: __former

    - name: Get the state of the remaining load balancers
      quorum.kube.internal.load_balancer_info: *keepalived
      loop: "{{ __topology.load_balancers if __former.holds_vip | default(false) else [] }}"
      delegate_to: "{{ item }}"
      failed_when: false
      ignore_unreachable: true
      register: __successors

    - name: Fail if no other host can take over the VIP
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }} holds the VIP, and keepalived runs on none of
          {{ __topology.load_balancers | join(', ') }} (expected a successor; run quorum.kube.site without --limit)
      when:
        - __former.holds_vip and __former.units | length > 0
        - "'active' not in __successors.results | map(attribute='units.keepalived.active', default='')"
      any_errors_fatal: true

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
    haproxy_bind_nonlocal: false
    haproxy_backend_ca_hosts: []
    haproxy_load_balancers: []
    haproxy_extra_config: ""
    haproxy_replace_unmanaged: "{{ 'haproxy' in __topology.replace_unmanaged }}"
    haproxy_verify_ignore: >-
      {{ ['endpoint'] if __preflight.endpoint_change | default(none) or kubeadm_result | default({}) is changed else __topology.verify_ignore }}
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
