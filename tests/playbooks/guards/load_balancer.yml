---
load balancers reload in turn, and a failure stops the run at once:
  run: load_balancer
  answers: &running
    .* haproxy_host_info: {can_roll_back: true, checksums: []}
    .* keepalived_host_info: {can_roll_back: true, checksums: []}
  steps:
    - lock
    - m3 - service_config haproxy verify
    - m2 - service_config haproxy verify
    - m1 - service_config haproxy verify
    - m3 - service_config keepalived verify
    - m2 - service_config keepalived verify
    - m1 - service_config keepalived verify
    - unlock
  goes_on_after: []

kube_verify_ignore turns the rollback off:
  run: load_balancer -ekube_verify_ignore=endpoint
  answers: *running
  steps: [lock, unlock]

the local proxies of an external load balancer stop at the first failure:
  run: load_balancer -ekube_ha_mode=external
  answers: {<<: *running, .* service_config haproxy verify: fails}
  error: an injected fault
  steps: [lock, m1 - service_config haproxy verify]

a VIP beside an external load balancer starts no local proxy:
  run: load_balancer -ekube_ha_mode=external -ekeepalived_virtual_address=10.0.0.99
  answers: *running
  error: "keepalived_virtual_address is set with kube_ha_mode: external"
  steps: [lock]

a former load balancer keeps the VIP while no successor runs:
  run: load_balancer --tags=keepalived
  answers: &last_holder
    node-1 load_balancer_info: {holds_vip: true}
    master-. load_balancer_info: {units: {keepalived: {active: inactive}}}
  error: node-1 holds the VIP, but no keepalived runs on master-1, master-2, master-3
  steps: [lock]

so does the removal of obsolete roles:
  run: load_balancer --tags=external_lb
  answers: *last_holder
  error: node-1 holds the VIP, and keepalived runs on none of master-1, master-2, master-3
  steps: [lock]

a load balancer does not change without the nodes if the cluster has another endpoint:
  run: load_balancer
  answers: {<<: *running, .* kubeadm_endpoint verify: {failed: true, managed: true, msg: another endpoint}}
  error: another endpoint
  steps: [lock]
