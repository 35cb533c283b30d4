---
a host of another cluster stops all hosts:
  run: etcd_maintenance
  answers: {node-1 cluster_identity: {identity: {name: prod}}}
  error: the host belongs to the cluster prod
  steps: []

so does an excluded control plane node:
  run: etcd_maintenance --limit=master-1
  answers: {master-3 cluster_identity: {identity: {name: prod}}}
  error: the host belongs to the cluster prod
  steps: []

a pending rollback stops a maintenance:
  run: maintenance
  answers: {master-2 cluster_identity: {identity: {pending_rollback: true}}}
  error: quorum.kube.upgrade
  steps: []

an invalid name stops the run:
  run: etcd_maintenance -ekube_cluster_name=IN/VALID
  error: kube_cluster_name
  steps: []

only a host without the record gets it, under the lock:
  run: etcd_maintenance
  answers: {node-1 cluster_identity: {record: null}}
  steps: [lock, n1 - cluster_identity record, m1 - etcd_defrag, unlock]

no record is written while only a silent node can have the CA:
  run: etcd_maintenance
  answers:
    master-3 cluster_identity: is down
    .* cluster_identity: {record: null, identity: {ca_cert_hash: ""}}
  steps:
    - m1, m2 - cluster_lock (one at a time)
    - m1 - etcd_defrag
    - m2, m1 - cluster_lock absent (one at a time)
