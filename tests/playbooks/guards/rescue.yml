---
an unconfirmed rescue changes nothing, and unlocks:
  run: certificates
  answers: &expired
    .* cluster_identity: {record: null, identity: {node_role: unmanaged}}
    master-[12] node_rescue renew: {renewal: {due: [/etc/kubernetes/admin.conf], expired: true}}
    node-1 node_rescue renew: {renewal: {due: [/var/lib/kubelet/pki/kubelet-client-current.pem]}}
  error: quorum.kube.certificates -e kube_confirm=certificates:example
  steps: [lock, unlock]

a rescue writes no record, and ends at the first failure:
  run: certificates -ekube_confirm=certificates:example
  answers: *expired
  steps:
    - lock
    - m1 - node_rescue sign
    - m1, m2 - node_rescue issue (one at a time)
    - m1, m2, n1 - node_rescue renew (one at a time)
    - m1, m2, m3 - node_rescue verify
    - unlock
  goes_on_after: []

a cluster that does not work fails the rescue, which unlocks:
  run: certificates -ekube_confirm=certificates:example
  answers:
    .* cluster_identity: {record: null, identity: {node_role: unmanaged}}
    master-2 node_rescue verify: fails
    .* node_rescue renew: {renewal: {due: []}}
  error: but on master-2, an injected fault
  steps: [lock, "m1, m2, m3 - node_rescue verify", unlock]
