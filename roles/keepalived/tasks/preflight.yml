---
- name: Refuse values that cannot work
  ansible.builtin.assert:
    that:
      - __keepalived_self | length == 1
      - keepalived_hosts | map(attribute='name') | unique | length == keepalived_hosts | length
      - keepalived_hosts | map(attribute='address') | unique | length == keepalived_hosts | length
      - keepalived_hosts | map(attribute='address') | map('regex_search', ':') | unique | list == [keepalived_virtual_address | regex_search(':')]
      - keepalived_virtual_address not in keepalived_hosts | map(attribute='address')
      - 0 < keepalived_vrid | int < 256
    fail_msg: >-
      keepalived_hosts: {{ keepalived_hosts | map(attribute='name') | zip(keepalived_hosts | map(attribute='address')) | map('join', ' ') | join(', ') }}
      for {{ keepalived_virtual_address or 'no address' }}, virtual router {{ keepalived_vrid }} (expected {{ keepalived_hostname }} and all others once,
      each with an address of its own and of the virtual address's family, and a number from 1 to 255)
    quiet: true

- name: Look for what the host has
  ansible.builtin.command:
    argv: [sh, -c, "{{ __keepalived_look }}"]
  register: __keepalived_found
  changed_when: false
  failed_when: false
  check_mode: false

- name: Ask for the interfaces
  quorum.kube.host_info:
  register: __keepalived_host
  when: keepalived_interface | length == 0 and keepalived_interfaces | length == 0
