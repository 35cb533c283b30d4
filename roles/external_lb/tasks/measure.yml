---
- name: Count the connections that the balancer answers
  quorum.kube.endpoint_probe:
    host: "{{ external_lb_address }}"
    names: "{{ [external_lb_address] }}"
  module_defaults:
    quorum.kube.endpoint_probe: "{{ __external_lb_probe }}"
  register: __external_lb_before

- name: Say what was counted
  ansible.builtin.debug:
    msg: >-
      {{ external_lb_address }}:{{ external_lb_port }} from {{ external_lb_hostname }}: {{ __external_lb_before.message }}{{
      '' if __external_lb_before.certificate.covers[external_lb_address] | default(true)
      else '. The certificate does not have this address: use the name alone' }}

- name: Refuse API servers whose certificates do not have the endpoint's name
  ansible.builtin.assert:
    that: __external_lb_before.backends | selectattr('kind', 'equalto', 'name not in certificate') | length == 0
    fail_msg: >-
      {{ __external_lb_before.backends | selectattr('kind', 'equalto', 'name not in certificate') | map(attribute='name') | join(', ') }}:
      the API server's certificate does not serve the endpoint
      ({{ __external_lb_before.backends | selectattr('kind', 'equalto', 'name not in certificate') | map(attribute='detail') | first | default('') }}).
      Add {{ external_lb_name or external_lb_address }} to its subject alternative names (kubeadm: apiServer.certSANs) and renew it.
    quiet: true
