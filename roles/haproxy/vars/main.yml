---
__haproxy_files:
  - path: "{{ haproxy_config_path }}"
    content: "{{ lookup('ansible.builtin.template', 'haproxy.cfg.j2') }}"
    validate: "{{ haproxy_binary }} -c -dW -f %s"
  - path: "{{ __haproxy_host.drop_in }}"
    content: "{{ lookup('ansible.builtin.template', 'quorum-kube.conf.j2') }}"

__haproxy_checksums: "{{ __haproxy_files | map(attribute='content') | map('hash', 'sha256') }}"
