---
one node may be down:
  run: etcd_maintenance
  answers: {master-2 cluster_lock: is down}
  steps: [lock, m1 - etcd_defrag, unlock]

half of the nodes are enough:
  run: etcd_maintenance
  control_plane: 2
  answers: {master-1 cluster_lock: fails}
  steps: [lock, m1 - etcd_defrag, unlock]

a run stops without half of the nodes:
  run: etcd_maintenance
  answers: {master-2 cluster_lock: is down, master-3 cluster_lock: fails}
  error: cannot lock the cluster on master-2, master-3
  steps: [lock, unlock]

kube_break_lock needs no majority:
  run: etcd_maintenance -ekube_break_lock=true
  answers: {"master-[23] cluster_lock": is down}
  steps: [lock, m1 - etcd_defrag, unlock]

a run stops at the first node that another run has locked:
  run: etcd_maintenance
  answers: {master-2 cluster_lock$: is locked}
  error: the cluster is locked by quorum.kube.site of bob
  steps: ["m1, m2 - cluster_lock (one at a time)", unlock]

kube_break_lock takes the lock only at the start:
  run: addons -ekube_break_lock=true -e{"kube_addons":[{"name":"a","state":"absent"}]}
  answers: {master-1 cluster_lock$: is locked}
  error: the cluster is locked
  steps:
    - m1 - cluster_lock (one at a time)
    - m1 - cluster_lock replaces (one at a time)
    - m2, m3 - cluster_lock (one at a time)
    - m1 - cluster_lock
    - unlock

a failed add-on fails the run and unlocks:
  run: addons -e{"kube_addons":[{"name":"a","state":"absent"}]}
  error: example.conf does not exist
  steps: [lock, lock, unlock]
