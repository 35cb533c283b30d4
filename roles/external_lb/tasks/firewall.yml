---
- name: Look for a firewall of nftables
  ansible.builtin.command:
    argv: ["{{ external_lb_nft }}", --json, list, chains]
  register: __external_lb_chains
  changed_when: false
  failed_when: false
  check_mode: false

- name: Say what could keep the provider's health checks out
  ansible.builtin.debug:
    msg: >-
      {{ external_lb_hostname }} has a firewall ({{ __external_lb_firewalls | join(', ') }}), and {{ external_lb_address }} sends traffic only to API servers that
      answer its health checks from {{ external_lb_health_check_ranges | join(', ') }}:
      {{ 'they are let in to port ' if external_lb_firewall_managed | bool else 'let them in to port ' }}{{ external_lb_health_check_port }}
  when: __external_lb_firewalls | length > 0

- name: Let the health checks through firewalld
  ansible.posix.firewalld:
    rich_rule: "{{ __external_lb_firewalld_rule }}"
    state: enabled
    permanent: true
    immediate: true
  loop: "{{ external_lb_health_check_ranges }}"
  when: external_lb_firewall_managed | bool and 'firewalld' in __external_lb_firewalls
