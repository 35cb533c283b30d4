---
# Written and taken in by one call, and where something changes by one host after the other. A run that is killed leaves at most one host between.
- name: Run haproxy with a configuration that it accepts without a warning, and with the service's settings
  quorum.kube.service_config:
    name: haproxy
    config: "{{ __haproxy_files if __haproxy_configurable else [] }}"
    files:
      - "{{ haproxy_config_path }}"
      - "{{ haproxy_backend_ca_file }}"
    drop_ins:
      - "{{ __haproxy_drop_in }}"
  throttle: "{{ 0 if __haproxy_settled else 1 }}"

- name: Wait until every API server has been checked
  quorum.kube.haproxy_info:
    wait: 10
  register: haproxy_state
  when: __haproxy_configurable

- name: See that this balancer serves what the others serve
  ansible.builtin.assert:
    that: not __haproxy_cut_off
    fail_msg: >-
      haproxy on {{ inventory_hostname }} reaches no ready API server, and one is behind
      {{ __haproxy_others | selectattr('up') | map(attribute='name') | join(', ') }}:
      {{ __haproxy_api_servers | map(attribute='name') | zip(__haproxy_api_servers | map(attribute='check')) | map('join', ' ') | join(', ') }}
    quiet: true
  when: not ansible_check_mode

- name: Tell that the API servers' certificates are not verified yet
  ansible.builtin.debug:
    msg: >-
      {{ haproxy_backend_ca_file }} is not on {{ inventory_hostname }} yet: the health check asks only whether the API servers' ports answer.
      Run this role again when the cluster's authority exists.
  when: not __haproxy_tls
