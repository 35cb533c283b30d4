---
- name: Count the connections to the endpoint as this host's clients open them
  quorum.kube.endpoint_probe:
    host: "{{ __external_lb_plan.probe_host }}"
    wait: "{{ external_lb_probe_wait }}"
  module_defaults:
    quorum.kube.endpoint_probe: "{{ __external_lb_probe }}"
  register: __external_lb_after

- name: Refuse an endpoint that does not answer every time
  ansible.builtin.assert:
    that: __external_lb_after.state in ['healthy', 'unready']
    fail_msg: >-
      {{ __external_lb_plan.probe_host }}:{{ external_lb_port }} from {{ external_lb_hostname }} with {{ external_lb_method }}: {{ __external_lb_after.message }}
    success_msg: >-
      {{ __external_lb_plan.probe_host }}:{{ external_lb_port }} from {{ external_lb_hostname }} with {{ external_lb_method }}: {{ __external_lb_after.message }}
