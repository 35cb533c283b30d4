---
__haproxy_binary: /usr/sbin/haproxy
__haproxy_config_path: /etc/haproxy/haproxy.cfg
# Path of the health check. An API server receives traffic only while it returns 200.
__haproxy_check_path: /readyz
# Number of consecutive failed checks that mark an API server as down.
__haproxy_check_fall: 3
# Number of consecutive successful checks that mark an API server as up.
__haproxy_check_rise: 2

__haproxy_state_file: /run/haproxy/servers.state
__haproxy_ca: >-
  {{ __haproxy_ca_sources.results | default([]) | map(attribute='content', default='') | join | b64decode }}

__haproxy_templates:
  - path: "{{ __haproxy_config_path }}"
    content: "{{ lookup('quorum.kube.internal.template', 'haproxy.cfg.j2') }}"
    # Warnings count as errors, but a missing or outdated state file must not.
    validate: sh -c 'sed -E "s/^ *(load-)?server-state-.*//" "$0" | {{ __haproxy_binary }} -c -dW -f /dev/stdin' %s
  - path: "{{ __haproxy_host.drop_in }}"
    content: "{{ lookup('quorum.kube.internal.template', 'quorum-kube.conf.j2') }}"
  - path: "{{ __haproxy_host.state_script }}"
    content: "{{ lookup('ansible.builtin.file', 'save_state.py', rstrip=false) }}"

__haproxy_checksums: "{{ __haproxy_files | map(attribute='content') | map('hash', 'sha256') }}"
__haproxy_verifies: >-
  {{ __haproxy_host.can_roll_back and __haproxy_checksums != __haproxy_host.checksums and 'endpoint' not in haproxy_verify_ignore }}
