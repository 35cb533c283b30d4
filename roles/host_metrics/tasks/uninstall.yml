---
- name: Remove the service for the metrics
  quorum.kube.internal.host_metrics:
  register: __host_metrics
  tags: [host_metrics]

- name: Remove the empty directories
  quorum.kube.internal.remove_files:
    directories: [/etc/quorum.kube, /usr/local/lib/quorum.kube]
  when: __host_metrics is changed  # noqa: no-handler
  tags: [host_metrics]
