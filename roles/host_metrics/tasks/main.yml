---
- name: Set up the service for the metrics
  quorum.kube.internal.host_metrics:
    enabled: "{{ host_metrics_enabled }}"
    address: "{{ host_metrics_address }}"
    # With the token itself, one host could read the metrics of all others.
    token_checksum: "{{ host_metrics_token | hash('sha256') if host_metrics_token else '' }}"
    components: "{{ host_metrics_components }}"
    vip: "{{ host_metrics_vip }}"
  tags: [host_metrics]
