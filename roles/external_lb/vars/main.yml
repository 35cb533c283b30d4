---
__external_lb_pieces: [address, forward, health, redirect]

__external_lb_package_record: /var/lib/quorum.kube/nftables.installed

__external_lb_settings:
  method: "{{ external_lb_method }}"
  name: "{{ external_lb_name }}"
  address: "{{ external_lb_address }}"
  port: "{{ external_lb_port }}"
  backends: "{{ external_lb_backends }}"
  proxy_address: "{{ external_lb_proxy_address }}"
  proxy_port: "{{ external_lb_proxy_port }}"

# How connections to an endpoint are counted, before and after.
__external_lb_probe:
  port: "{{ external_lb_port }}"
  server_name: "{{ external_lb_name or external_lb_address }}"
  attempts: "{{ external_lb_probe_attempts }}"
  parallel: 12
  timeout: "{{ external_lb_probe_timeout }}"
  path: "{{ external_lb_check_path }}"
  ca_cert: "{{ external_lb_ca_path }}"
  client_cert: "{{ external_lb_client_certificate or omit }}"
  client_key: "{{ external_lb_client_key or omit }}"
  backends: "{{ external_lb_backends }}"

# What this host gets, given which API servers answered when the balancer was measured.
__external_lb_ready: "{{ __external_lb_before.backends | selectattr('kind', 'equalto', 'ok') | map(attribute='name') }}"
__external_lb_plan: "{{ __external_lb_settings | quorum.kube.external_lb_plan(external_lb_hostname, __external_lb_ready) }}"

# What stands on the host, and which parts are to stand there.
__external_lb_standing: "{{ __external_lb_found.stdout | regex_findall('quorum-kube-lb-(.*)[.]service') | intersect(__external_lb_pieces) }}"
__external_lb_kept: "{{ __external_lb_plan.pieces + (['health'] if external_lb_firewall_managed | bool and __external_lb_dropping | length > 0 else []) }}"
__external_lb_needs_nft: "{{ __external_lb_kept | intersect(['forward', 'health', 'redirect']) | length > 0 }}"

# The files of each part. In check mode a blank host has no nft yet that could look at its rules.
__external_lb_drop_ins: /etc/systemd/system/nftables.service.d
__external_lb_files:
  address:
    - path: /usr/local/libexec/quorum-kube-lb-address
      content: "{{ lookup('ansible.builtin.file', 'quorum-kube-lb-address', rstrip=false) }}"
      mode: "0755"
    - path: /etc/systemd/system/quorum-kube-lb-address.service
      content: "{{ lookup('ansible.builtin.template', 'quorum-kube-lb-address.service.j2') }}"
  forward:
    - path: /etc/quorum.kube/lb-forward.nft
      content: "{{ lookup('ansible.builtin.template', 'lb-forward.nft.j2') }}"
      validate: "{{ '' if ansible_check_mode and external_lb_nft not in __external_lb_found.stdout_lines else external_lb_nft ~ ' --check --file %s' }}"
    - path: /etc/systemd/system/quorum-kube-lb-forward.service
      content: "{{ lookup('ansible.builtin.template', 'quorum-kube-lb-forward.service.j2') }}"
    - path: "{{ __external_lb_drop_ins }}/quorum-kube-lb-forward.conf"
      content: "{{ lookup('ansible.builtin.template', 'nftables.service.d.conf.j2', template_vars={'__external_lb_piece': 'forward'}) }}"
  redirect:
    - path: /usr/local/libexec/quorum-kube-lb-redirect
      content: "{{ lookup('ansible.builtin.file', 'quorum-kube-lb-redirect', rstrip=false) }}"
      mode: "0755"
    - path: /etc/quorum.kube/lb-redirect.json
      content: "{{ lookup('ansible.builtin.template', 'lb-redirect.json.j2') }}"
      validate: "{{ external_lb_python }} -m json.tool %s"
    - path: /etc/systemd/system/quorum-kube-lb-redirect.service
      content: "{{ lookup('ansible.builtin.template', 'quorum-kube-lb-redirect.service.j2') }}"
  health:
    - path: /usr/local/libexec/quorum-kube-lb-health
      content: "{{ lookup('ansible.builtin.template', 'quorum-kube-lb-health.j2') }}"
      mode: "0755"
      validate: /bin/sh -n %s
    - path: /etc/systemd/system/quorum-kube-lb-health.service
      content: "{{ lookup('ansible.builtin.template', 'quorum-kube-lb-health.service.j2') }}"
    - path: "{{ __external_lb_drop_ins }}/quorum-kube-lb-health.conf"
      content: "{{ lookup('ansible.builtin.template', 'nftables.service.d.conf.j2', template_vars={'__external_lb_piece': 'health'}) }}"

# What could keep the provider's health checks out: firewalld, and chains that drop what none of their rules accepts.
__external_lb_dropping: >-
  {{ (__external_lb_chains.stdout | from_json).nftables | selectattr('chain', 'defined') | map(attribute='chain') | selectattr('policy', 'defined')
     | selectattr('hook', 'equalto', 'input') | selectattr('policy', 'equalto', 'drop') if __external_lb_chains.rc | default(1) == 0 else [] }}
__external_lb_firewalls: >-
  {{ (['firewalld'] if 'firewalld' in __external_lb_found.stdout_lines else [])
     + __external_lb_dropping | map(attribute='table') | map('regex_replace', '^', 'nftables table ') | unique }}

# What lets the health checks of a range (item) through firewalld.
__external_lb_firewalld_rule: >-
  rule family="{{ 'ipv6' if ':' in item else 'ipv4' }}" source address="{{ item }}" port port="{{ external_lb_health_check_port }}" protocol="tcp" accept
