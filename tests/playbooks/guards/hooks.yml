---
a maintenance runs each hook at its place:
  run: maintenance --limit=node-1
  hooks: &all [before_drain, before_uncordon, after_uncordon]
  answers: {.* os_updates: {reboot_required: false}}
  steps:
    - lock
    - lock
    - n1 - hook before_drain n1
    - m1 - node_drain annotated n1 before_uncordon
    - lock
    - m1 - node_drain drained n1
    - n1 - os_updates installed
    - lock
    - n1 - node_services started
    - n1 - hook before_uncordon n1
    - m1 - node_drain annotated n1 after_uncordon
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - n1 - hook after_uncordon n1
    - m1 - node_drain annotated n1
    - unlock
  goes_on_after: []

a repeated maintenance stops at the hook that fails again:
  run: maintenance --limit=master-2,node-1
  hooks: *all
  answers: &fails_again
    .* nodes_info: {due_hooks: {master-2: after_uncordon}}
    .* hook after_uncordon: fails
    node-1 kubelet_update: {current: false, pending: rolling}
  error: an injected fault
  steps: [lock, m1 - node_drain schedulable m2, m1 - node_drain recovered m2, m2 - hook after_uncordon m2]

a node that is still cordoned gets its turn again, without the first hook:
  run: maintenance --limit=node-1
  hooks: *all
  answers:
    .* os_updates: {reboot_required: false}
    .* nodes_info: {due_hooks: {node-1: before_uncordon}}
    .* membership_info: {cluster: {nodes: [{name: node-1, has_managed_cordon: true}]}}
    .* hook before_uncordon: fails
  error: an injected fault
  steps:
    - lock
    - lock
    - n1 - node_services started
    - lock
    - m1 - node_drain drained n1
    - n1 - os_updates installed
    - lock
    - n1 - node_services started
    - n1 - hook before_uncordon n1

no node changes if the due hooks are unknown:
  run: maintenance --limit=node-1
  hooks: *all
  answers: {.* nodes_info: fails}
  error: cannot get the hooks that are due
  steps: [lock]

an upgrade stops at the first node whose last hook fails:
  run: upgrade -eetcd_backup_copy_dir=
  hooks: *all
  answers: {.* hook after_uncordon: fails}
  error: an injected fault
  steps:
    - lock
    - m1, m2, m3, n1 - kubeadm_upgrade recover
    - m1, m2, m3, n1 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - kubeadm_upgrade preflight
    - lock
    - lock
    - m1 - kubeadm_upgrade control_plane
    - lock
    - lock
    - m2 - kubeadm_upgrade control_plane
    - lock
    - lock
    - m3 - kubeadm_upgrade control_plane
    - lock
    - m1 - hook before_drain m1
    - m3 - node_drain annotated m1 before_uncordon
    - lock
    - m3 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m1 - hook before_uncordon m1
    - m3 - node_drain annotated m1 after_uncordon
    - m3 - node_drain schedulable m1
    - m3 - node_drain recovered m1
    - m1 - hook after_uncordon m1
  goes_on_after: []

an upgrade leaves a node cordoned if its hook fails:
  run: upgrade -eetcd_backup_copy_dir=
  hooks: [before_uncordon]
  answers: {.* hook before_uncordon: fails}
  error: an injected fault
  steps:
    - lock
    - m1, m2, m3, n1 - kubeadm_upgrade recover
    - m1, m2, m3, n1 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - kubeadm_upgrade preflight
    - lock
    - m1 - kubeadm_upgrade control_plane
    - lock
    - m2 - kubeadm_upgrade control_plane
    - lock
    - m3 - kubeadm_upgrade control_plane
    - lock
    - m3 - node_drain annotated m1 before_uncordon
    - m3 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m1 - hook before_uncordon m1

a repeated upgrade stops at the hook that fails again:
  run: upgrade -eetcd_backup_copy_dir=
  hooks: *all
  answers: *fails_again
  error: an injected fault
  steps:
    - lock
    - m1, m2, m3, n1 - kubeadm_upgrade recover
    - m1, m2, m3, n1 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - node_drain schedulable m2
    - m1 - node_drain recovered m2
    - m2 - hook after_uncordon m2

a change of containerd completes an earlier turn first, with a control plane node that responds:
  run: site --tags=container_runtime --limit=master-3,node-1
  hooks: *all
  answers:
    master-1 nodes_info: is down
    .* nodes_info: {due_hooks: {master-3: before_uncordon}}
    node-1 service_config containerd: {written: [config.toml]}
    node-1 config_files: {diff: [{before: version = 3, after: "version = 3\nnew = 1"}]}
    master-3 service_config containerd: {written: [], steps: []}
  steps:
    - lock
    - m3 - hook before_uncordon m3
    - m2 - node_drain annotated m3 after_uncordon
    - m2 - node_drain schedulable m3
    - m2 - node_drain recovered m3
    - m3 - hook after_uncordon m3
    - m2 - node_drain annotated m3
    - lock
    - n1 - hook before_drain n1
    - m3 - node_drain annotated n1 before_uncordon
    - lock
    - m3 - node_drain drained n1
    - n1 - hook before_uncordon n1
    - m3 - node_drain annotated n1 after_uncordon
    - m3 - node_drain schedulable n1
    - m3 - node_drain recovered n1
    - n1 - hook after_uncordon n1
    - m3 - node_drain annotated n1
    - lock
    - lock
    - unlock
  goes_on_after: []

a change of the kubelet runs each hook at its place:
  run: site --tags=kubeadm_configure --limit=node-1
  hooks: *all
  answers: {node-1 kubelet_update: {current: false, pending: rolling, drain: true}}
  steps:
    - lock
    - lock
    - lock
    - n1 - hook before_drain n1
    - m1 - node_drain annotated n1 before_uncordon
    - lock
    - m1 - node_drain drained n1
    - n1 - kubelet_update
    - n1 - hook before_uncordon n1
    - m1 - node_drain annotated n1 after_uncordon
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - n1 - hook after_uncordon n1
    - m1 - node_drain annotated n1
    - lock
    - unlock
  goes_on_after: []

no kubelet changes while the hook of an earlier run fails:
  run: site --tags=kubeadm_configure
  hooks: *all
  answers: *fails_again
  error: an injected fault
  steps: [lock, lock, m1 - node_drain schedulable m2, m1 - node_drain recovered m2, m2 - hook after_uncordon m2]

a removal runs the first hook just before each drain:
  run: remove_node -ekube_remove_node=node-1,master-3
  hooks: *all
  answers: {.* hook before_drain master-3: fails}
  error: an injected fault
  steps:
    - lock
    - n1 - hook before_drain n1
    - m1, m2 - cluster_lock (one at a time)
    - m1 - node_drain drained n1
    - m1 - node_drain recovered n1
    - m3 - hook before_drain m3
  goes_on_after: []

a removal drains no node while a dead one keeps its pods:
  run: remove_node -ekube_remove_node=master-3,node-1 -ekube_remove_node_dead=true
  answers:
    node-1 membership_info: is down
    .* membership_info: {cluster: {nodes: [{name: master-3}, {name: node-1, ready: false, sends_heartbeats: false}]}}
    .* node_drain out_of_service: fails
  error: master-1 failed, so the run stops here
  steps: [lock, m1 - node_drain out_of_service n1]

a missing task file stops a run before any change:
  run: maintenance -e{"kube_hooks":{"after_uncordon":"missing.yml"}}
  error: No such file or directory
  steps: [lock]
