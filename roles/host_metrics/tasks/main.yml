---
- name: Set up the service for the metrics
  quorum.kube.internal.host_metrics:
    enabled: "{{ host_metrics_enabled }}"
    address: "{{ host_metrics_address }}"
    token: "{{ host_metrics_token }}"
    components: "{{ host_metrics_components }}"
    vip: "{{ host_metrics_vip }}"
  tags: [host_metrics]
