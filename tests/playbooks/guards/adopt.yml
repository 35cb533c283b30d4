---
an adoption writes its records after its backup:
  run: &adopt >-
    adopt -ekube_ha_mode=none -ekube_etcd=stacked -ekube_network=none -ekube_metrics_server=false -ekube_adopted=true
    -e{"kube_unmanaged":[admission_policies,container_runtime,control_plane_defaults,coredns,hosts,kube_proxy,kubelet,ssh_trust]}
  answers: &unmanaged
    .* cluster_identity: &identity {identity: {node_role: unmanaged}, record: {name: ""}}
    .* cluster_backup_info: {snapshot_command: [save, --drill], missing_snapshot_files: [/etc/etcd/backup.json]}
  steps:
    - lock
    - m1 - Save and verify a snapshot
    - lock
    - m1, m2, m3, n1 - cluster_identity record
    - unlock
  goes_on_after: []

an adoption without a backup leaves neither a record nor the lock:
  run: *adopt
  answers: {<<: *unmanaged, .* command: fails}
  error: No node is adopted
  steps: [lock, m1 - Save and verify a snapshot, unlock]

an adoption whose backup cannot start changes nothing:
  run: *adopt
  answers: {.* cluster_identity: *identity, .* cluster_backup_info: fails}
  error: No node is adopted
  steps: [lock, unlock]

an adoption stops at a node that it cannot read:
  run: *adopt
  answers: {<<: *unmanaged, node-1 discovery_info: is down}
  error: cannot be adopted
  steps: [lock, unlock]

an adoption fails if a node does not get its record:
  run: *adopt
  answers: {<<: *unmanaged, node-1 config_files: fails}
  error: The adoption is incomplete on node-1
  steps: [lock, m1 - Save and verify a snapshot, lock, "m1, m2, m3, n1 - cluster_identity record", unlock]

an adoption is incomplete without the timers:
  run: *adopt
  answers: {<<: *unmanaged, master-2 certificate_timer: fails, master-3 service_config.*: fails}
  error: The adoption is incomplete on master-2, master-3
  steps: [lock, m1 - Save and verify a snapshot, lock, "m1, m2, m3, n1 - cluster_identity record", unlock]

site stops until the adoption has run, although preflight only warns:
  run: site -ekube_adopted=true -ekube_unmanaged=ssh_trust
  answers: {.* (host_info|cluster_identity): *identity}
  error: the adoption has not run yet (expected an adopted node); run quorum.kube.adopt
  steps: []
