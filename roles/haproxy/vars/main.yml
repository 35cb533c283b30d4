---
__haproxy_state_file: /run/haproxy/servers.state
__haproxy_ca: >-
  {{ __haproxy_ca_sources.results | default([]) | map(attribute='content', default='') | join | b64decode }}

__haproxy_files:
  - path: "{{ haproxy_config_path }}"
    content: "{{ lookup('quorum.kube.internal.template', 'haproxy.cfg.j2') }}"
    validate: env VALIDATE_ONLY=1 {{ haproxy_binary }} -c -dW -f %s
  - path: "{{ __haproxy_host.drop_in }}"
    content: "{{ lookup('quorum.kube.internal.template', 'quorum-kube.conf.j2') }}"
  - path: "{{ __haproxy_host.state_script }}"
    content: "{{ lookup('ansible.builtin.file', 'save_state.py', rstrip=false) }}"

__haproxy_checksums: "{{ __haproxy_files | map(attribute='content') | map('hash', 'sha256') }}"
