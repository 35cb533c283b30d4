---
- name: Test the connections to the load balancer
  quorum.kube.endpoint_probe:
    host: "{{ external_lb_address }}"
    names: "{{ [external_lb_address] }}"
  module_defaults:
    quorum.kube.endpoint_probe: "{{ __external_lb_probe }}"
  register: __external_lb_before

- name: Show the result of the test
  ansible.builtin.debug:
    msg: >-
      {{ external_lb_address }}:{{ external_lb_port }} from {{ external_lb_hostname }}:
      {{ __external_lb_before.message }}{{
      '' if __external_lb_before.certificate.covers[external_lb_address] | default(true)
      else '. The certificate does not contain this address, so use only the name' }}

- name: Fail if a certificate lacks the endpoint's name
  ansible.builtin.fail:
    msg: >-
      {{ item.name }}: the API server's certificate is not valid for the endpoint ({{ item.detail }}).
      Add {{ external_lb_name or external_lb_address }} to its SANs (kubeadm: apiServer.certSANs) and renew it.
  loop: "{{ __external_lb_before.backends | selectattr('kind', 'eq', 'name not in certificate') }}"
  loop_control:
    label: "{{ item.name }}"
