---
an upgrade stops at the first node that has become worse:
  run: upgrade -eetcd_backup_copy_dir=
  answers: {master-1 node_effects required: fails}
  error: an injected fault
  steps:
    - lock
    - m1, m2, m3, n1 - kubeadm_upgrade recover
    - m1, m2, m3, n1 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - kubeadm_upgrade preflight
    - lock
    - m1 - kubeadm_upgrade control_plane

a maintenance stops at the first node that has become worse:
  run: maintenance --limit=master-2,node-1
  answers: {.* os_updates: {reboot_required: false}, master-2 node_effects required: fails}
  error: an injected fault
  steps:
    - lock
    - lock
    - m1 - node_drain drained m2
    - m2 - os_updates installed
    - lock
    - m2 - node_services started
    - m1 - membership_info wait
    - m1 - node_drain schedulable m2
    - m1 - node_drain recovered m2

a site that changes only a part without a survey checks the cluster again, and unlocks before it fails:
  run: site --tags=kubeadm_configure
  answers:
    .* control_plane_settings_info: {state: {due: [claim]}}
    .* control_plane_settings claim: {changed: true}
    node-1 node_effects required: {errors: [{check: dns, error: no answer, is_new: true}]}
  error: "dns: node-1: no answer"
  steps: [lock, lock, lock, m3 - control_plane_settings claim, unlock]

a failure on the control plane changes no kubelet of a worker:
  run: site -ekube_survey=false --tags=kubeadm_configure
  answers:
    master-2 kubeadm_info: {problems: [has another version]}
    node-1 kubelet_update: {current: false, pending: rolling}
  error: a task has failed on the control plane
  steps: [lock, lock]

a repeated maintenance does not go on to the next node:
  run: maintenance --limit=master-2,node-1
  answers: {master-2 node_effects required: fails, master-2 node_effects: {regressions: [dns]}}
  error: an injected fault
  steps: [lock]
