---
# Options of endpoint_probe, before and after the change.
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

# The files of each component.
__external_lb_files:
  address:
    - path: /usr/local/libexec/quorum-kube-lb-address
      content: "{{ lookup('ansible.builtin.file', 'quorum-kube-lb-address', rstrip=false) }}"
      mode: "0755"
    - path: /etc/systemd/system/quorum-kube-lb-address.service
      content: "{{ lookup('quorum.kube.internal.template', 'quorum-kube-lb-address.service.j2') }}"
  forward:
    - path: /etc/quorum.kube/lb-forward.nft
      content: "{{ lookup('quorum.kube.internal.template', 'lb-forward.nft.j2') }}"
      # In check mode, nft may not be installed yet.
      validate: "{{ '' if __external_lb_host.install_nft else external_lb_nft ~ ' --check --file %s' }}"
    - path: /etc/systemd/system/quorum-kube-lb-forward.service
      content: "{{ lookup('quorum.kube.internal.template', 'quorum-kube-lb-forward.service.j2') }}"
    - path: /etc/systemd/system/nftables.service.d/quorum-kube-lb-forward.conf
      content: "{{ lookup('quorum.kube.internal.template', 'nftables.service.d.conf.j2') }}"
  redirect:
    - path: /usr/local/libexec/quorum-kube-lb-redirect
      content: "{{ lookup('ansible.builtin.file', 'lb_redirect.py', rstrip=false) }}"
      mode: "0755"
    - path: /etc/quorum.kube/lb-redirect.json
      content: "{{ lookup('quorum.kube.internal.template', 'lb-redirect.json.j2') }}"
      validate: "{{ external_lb_python }} -m json.tool %s"
    - path: /etc/systemd/system/quorum-kube-lb-redirect.service
      content: "{{ lookup('quorum.kube.internal.template', 'quorum-kube-lb-redirect.service.j2') }}"
  health:
    - path: /usr/local/libexec/quorum-kube-lb-health
      content: "{{ lookup('quorum.kube.internal.template', 'quorum-kube-lb-health.j2') }}"
      mode: "0755"
      validate: /bin/sh -n %s
    - path: /etc/systemd/system/quorum-kube-lb-health.service
      content: "{{ lookup('quorum.kube.internal.template', 'quorum-kube-lb-health.service.j2') }}"
    - path: /etc/systemd/system/nftables.service.d/quorum-kube-lb-health.conf
      content: "{{ lookup('quorum.kube.internal.template', 'nftables.service.d.conf.j2') }}"
