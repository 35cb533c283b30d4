---
- name: Ask who listens where
  quorum.kube.host_info:
  register: __haproxy_host

- name: Refuse ports that others hold
  ansible.builtin.assert:
    that: __haproxy_taken | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: port
      {{ __haproxy_taken | map(attribute='port') | zip(__haproxy_taken | map(attribute='process')) | map('join', ' is held by ') | join(', ') }}
      (expected haproxy_bind_port {{ haproxy_bind_port }} and haproxy_status_port {{ haproxy_status_port }} to be free)
    quiet: true
