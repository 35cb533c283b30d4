---
- name: Reload keepalived, and roll back a harmful change
  quorum.kube.internal.service_config:
    name: keepalived
    config: "{{ __keepalived_files + __keepalived_nftables_files }}"
    files: ["{{ __keepalived_config_path }}"]
    drop_ins: ["{{ __keepalived_host.drop_in }}"]
    verify: true
  any_errors_fatal: true
