---
- name: Reload haproxy, and roll back a harmful change
  quorum.kube.internal.service_config:
    name: haproxy
    config: "{{ __haproxy_host.ca_copy + __haproxy_files }}"
    files: ["{{ __haproxy_config_path }}", "{{ __haproxy_host.ca_file }}"]
    drop_ins: ["{{ __haproxy_host.drop_in }}"]
    verify: true
  any_errors_fatal: true
