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
