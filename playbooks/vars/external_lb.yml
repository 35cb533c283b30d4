---
# The variables that the playbooks set for the role external_lb.
external_lb_method: "{{ __topology.external_lb_method }}"
external_lb_name: "{{ __topology.name or '' }}"
external_lb_address: "{{ __topology.address }}"
external_lb_port: "{{ __topology.port }}"
external_lb_backends: "{{ __topology.api_servers }}"
external_lb_proxy_address: "{{ __topology.external_lb_proxy_address }}"
external_lb_proxy_port: "{{ __topology.external_lb_proxy_port }}"
