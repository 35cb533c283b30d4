---
# The variables that the playbooks set for the role host_metrics.
host_metrics_enabled: "{{ __topology.expose_metrics }}"
host_metrics_address: "{{ __topology.by_name[inventory_hostname].address }}"
host_metrics_token: "{{ kube_metrics_token | default('') }}"
host_metrics_components: >-
  {{ hostvars[inventory_hostname].host_metrics_components
     | default({'etcd': 2381, 'haproxy': haproxy_status_port | default(8404) | int, 'kube-proxy': 10249}) }}
host_metrics_vip: >-
  {{ __topology.address if __topology.mode == 'keepalived' and inventory_hostname in __topology.load_balancers else '' }}
