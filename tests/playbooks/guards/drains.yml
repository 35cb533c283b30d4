---
a maintenance takes one host at a time, and locks again after a reboot:
  run: maintenance --limit=master-2,master-3,node-1
  answers: {.* os_updates: {reboot_required: true}}
  steps:
    - lock
    - lock
    - m1 - node_drain drained m2
    - m2 - os_updates installed
    - lock
    - m1 - membership_info wait
    - m2 - node_services stopped
    - m2 - reboot
    - lock
    - m2 - node_services started
    - m1 - membership_info wait
    - m1 - node_drain schedulable m2
    - m1 - node_drain recovered m2
    - lock
    - m1 - node_drain drained m3
    - m3 - os_updates installed
    - lock
    - m1 - membership_info wait
    - m3 - node_services stopped
    - m3 - reboot
    - lock
    - m3 - node_services started
    - m1 - membership_info wait
    - m1 - node_drain schedulable m3
    - m1 - node_drain recovered m3
    - lock
    - m1 - node_drain drained n1
    - n1 - os_updates installed
    - lock
    - n1 - reboot
    - n1 - node_services started
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - unlock
  goes_on_after: []

a maintenance reboots only if required:
  run: maintenance --limit=node-1
  answers: {.* os_updates: {reboot_required: false}}
  steps:
    - lock
    - lock
    - m1 - node_drain drained n1
    - n1 - os_updates installed
    - lock
    - n1 - node_services started
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - unlock

a maintenance with `never` does not reboot:
  run: maintenance --limit=node-1 -ekube_maintenance_reboot=never -ekube_maintenance_packages=true
  answers: {.* os_updates: {reboot_required: true}}
  steps:
    - lock
    - lock
    - m1 - node_drain drained n1
    - n1 - os_updates installed
    - lock
    - n1 - node_services started
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - unlock

a maintenance does not begin with an unhealthy API server:
  run: maintenance --limit=master-1
  answers: {.* membership_info: {cluster: {api_errors: {master-2: connection refused}}}}
  error: connection refused
  steps: [lock, unlock]

a removal moves everything away before the reset:
  golden: remove_node
  run: remove_node -ekube_remove_node=master-3 --skip-tags=haproxy,keepalived,hosts,ssh_trust
  answers: {master-3 command: {stdout: /var/lib/quorum.kube/kubeadm.json}}
  steps:
    - lock
    - m1 - node_drain drained m3
    - m1 - node_drain recovered m3
    - m1, m2 - cluster_lock (one at a time)
    - m1, m2 - api_server_update (one at a time)
    - m3 - node_services stopped
    - m1 - etcd_member absent 3
    - m3 - kubeadm reset
    - m3 - Stop the member
    - m3 - Move the data and the WAL aside
    - m3 - Remove the managed files, and restore the host's own
    - m1 - node_drain absent m3
    - unlock
  goes_on_after: []

no Node is deleted after one of several hosts is lost during its reset:
  run: remove_node -ekube_remove_node=master-3,node-1 --skip-tags=haproxy,keepalived,hosts,ssh_trust
  answers: {node-1 backup_repository: is down}
  error: node-1 failed, so the run stops here
  steps:
    - lock
    - m1 - node_drain drained m3
    - m1 - node_drain recovered m3
    - m1 - node_drain drained n1
    - m1 - node_drain recovered n1
    - m1, m2 - cluster_lock (one at a time)
    - m1, m2 - api_server_update (one at a time)
    - m3, n1 - node_services stopped (one at a time)
    - m1 - etcd_member absent 3
    - m3 - Stop the member
    - m3 - Move the data and the WAL aside
    - m3 - Remove the managed files, and restore the host's own

a removal stops if the cluster has another endpoint:
  run: remove_node -ekube_remove_node=node-1
  answers: {.* kubeadm_endpoint verify: {failed: true, managed: true, msg: another endpoint}}
  error: another endpoint
  steps: [lock]

a removal needs all hosts:
  run: remove_node -ekube_remove_node=node-1 --limit=!master-3
  error: it excludes hosts
  steps: ["m1, m2 - cluster_lock (one at a time)", "m2, m1 - cluster_lock absent (one at a time)"]

an upgrade drains one node at a time, and each node once:
  golden: upgrade
  run: upgrade -eetcd_backup_copy_dir=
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
    - m3 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m3 - node_drain schedulable m1
    - m3 - node_drain recovered m1
    - lock
    - m3 - node_drain drained m2
    - m2 - kubeadm_upgrade kubelet
    - m3 - node_drain schedulable m2
    - m3 - node_drain recovered m2
    - lock
    - m3 - node_drain drained m3
    - m3 - kubeadm_upgrade kubelet
    - m3 - node_drain schedulable m3
    - m3 - node_drain recovered m3
    - m1 - kubeadm_upgrade addons
    - lock
    - m3 - node_drain drained n1
    - n1 - kubeadm_upgrade kubelet
    - m3 - node_drain schedulable n1
    - m3 - node_drain recovered n1
    - m3 - kubeadm_upgrade dns
    - m1, m2, m3, n1 - kubeadm_upgrade clean (one at a time)
    - unlock
  goes_on_after: []

an upgrade does not begin with errors in its plan:
  run: upgrade
  answers: {node-1 upgrade_info: fails}
  error: error
  steps: [lock, "m1, m2, m3, n1 - kubeadm_upgrade recover", unlock]

an upgrade in check mode only plans:
  run: upgrade --check
  steps: []

an upgrade drains the only node once:
  run: upgrade -eetcd_backup_copy_dir= --limit=master-1  # node-1 has not joined
  control_plane: 1
  answers:
    .* upgrade_info:
      objects: >-
        [{"kind": "Node", "metadata": {"name": "master-1"}, "spec": {},
          "status": {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.34.1"}}}]
  steps:
    - lock
    - m1 - kubeadm_upgrade recover
    - m1 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - kubeadm_upgrade preflight
    - lock
    - m1 - kubeadm_upgrade control_plane
    - lock
    - m1 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m1 - node_drain schedulable m1
    - m1 - node_drain recovered m1
    - m1 - kubeadm_upgrade addons
    - m1 - kubeadm_upgrade dns
    - m1 - kubeadm_upgrade clean (one at a time)
    - unlock

a node returns after the rollback of its upgrade, and the next one does not change:
  run: upgrade -eetcd_backup_copy_dir=
  control_plane: 1
  answers: {master-1 kubeadm_upgrade kubelet: fails}
  error: an injected fault
  steps:
    - lock
    - m1, n1 - kubeadm_upgrade recover
    - m1, n1 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - kubeadm_upgrade preflight
    - lock
    - m1 - kubeadm_upgrade control_plane
    - lock
    - m1 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m1 - node_drain schedulable m1
    - m1 - node_drain recovered m1

a repeated upgrade first uncordons its node, and then takes one minor version at a time:
  golden: upgrade-path
  run: >-
    upgrade -ekube_version=1.36.3 -ekube_source=packages -ekube_etcd=stacked -eetcd_backup_copy_dir=
    -e{"container_runtime_image_archives":["/images-1.36.3.tar"]}
  control_plane: 1
  answers:
    .* upgrade_info:
      objects: >-
        [{"kind": "Node", "metadata": {"name": "master-1", "annotations": {"quorum.kube/cordoned": "upgrade"}}, "spec": {"unschedulable": true},
          "status": {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.34.1"}}},
         {"kind": "Node", "metadata": {"name": "node-1"}, "spec": {},
          "status": {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {"kubeletVersion": "v1.34.1"}}}]
  steps:
    - lock
    - m1, n1 - kubeadm_upgrade recover
    - m1 - node_drain schedulable m1
    - m1 - kubeadm_upgrade stage
    - m1, n1 - kubeadm_upgrade stage
    - n1 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - kubeadm_upgrade preflight
    - lock
    - m1 - kubeadm_upgrade control_plane
    - lock
    - m1 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m1 - node_drain schedulable m1
    - m1 - node_drain recovered m1
    - m1 - kubeadm_upgrade addons
    - lock
    - m1 - node_drain drained n1
    - n1 - kubeadm_upgrade kubelet
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - m1 - kubeadm_upgrade preflight
    - lock
    - m1 - kubeadm_upgrade control_plane
    - lock
    - m1 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m1 - node_drain schedulable m1
    - m1 - node_drain recovered m1
    - m1 - kubeadm_upgrade addons
    - lock
    - m1 - node_drain drained n1
    - n1 - kubeadm_upgrade kubelet
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - m1 - kubeadm_upgrade dns
    - m1, n1 - kubeadm_upgrade clean (one at a time)
    - unlock
