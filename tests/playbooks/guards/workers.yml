---
# Each play that rolls over the workers takes one at a time. unmanage.yml has the case of that playbook.
an upgrade, with its hooks:
  quick: true
  run: upgrade -eetcd_backup_copy_dir=
  control_plane: 1
  workers: 2
  hooks: [before_drain, before_uncordon, after_uncordon]
  steps:
    - lock
    - m1, n1, n2 - kubeadm_upgrade recover
    - m1, n1, n2 - kubeadm_upgrade stage
    - m1 - Save and verify a snapshot
    - m1 - kubeadm_upgrade preflight
    - lock
    - lock
    - m1 - kubeadm_upgrade control_plane
    - lock
    - m1 - hook before_drain m1
    - m1 - node_drain annotated m1 before_uncordon
    - lock
    - m1 - node_drain drained m1
    - m1 - kubeadm_upgrade kubelet
    - m1 - hook before_uncordon m1
    - m1 - node_drain annotated m1 after_uncordon
    - m1 - node_drain schedulable m1
    - m1 - node_drain recovered m1
    - m1 - hook after_uncordon m1
    - m1 - node_drain annotated m1
    - m1 - kubeadm_upgrade addons
    - lock
    - n1 - hook before_drain n1
    - m1 - node_drain annotated n1 before_uncordon
    - lock
    - m1 - node_drain drained n1
    - n1 - kubeadm_upgrade kubelet
    - n1 - hook before_uncordon n1
    - m1 - node_drain annotated n1 after_uncordon
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - n1 - hook after_uncordon n1
    - m1 - node_drain annotated n1
    - lock
    - n2 - hook before_drain n2
    - m1 - node_drain annotated n2 before_uncordon
    - lock
    - m1 - node_drain drained n2
    - n2 - kubeadm_upgrade kubelet
    - n2 - hook before_uncordon n2
    - m1 - node_drain annotated n2 after_uncordon
    - m1 - node_drain schedulable n2
    - m1 - node_drain recovered n2
    - n2 - hook after_uncordon n2
    - m1 - node_drain annotated n2
    - m1 - kubeadm_upgrade dns
    - m1, n1, n2 - kubeadm_upgrade clean (one at a time)
    - unlock

a maintenance:
  quick: true
  run: maintenance --limit=node-1,node-2
  workers: 2
  answers: {.* os_updates: {reboot_required: true}}
  steps:
    - lock
    - lock
    - m1 - node_drain drained n1
    - n1 - os_updates installed
    - lock
    - n1 - reboot
    - n1 - node_services started
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - lock
    - m1 - node_drain drained n2
    - n2 - os_updates installed
    - lock
    - n2 - reboot
    - n2 - node_services started
    - m1 - node_drain schedulable n2
    - m1 - node_drain recovered n2
    - unlock

a removal:
  run: remove_node -ekube_remove_node=node-1,node-2 --skip-tags=haproxy,keepalived,hosts,ssh_trust
  control_plane: 1
  workers: 2
  answers: {.* etcd_host_info: {present: {member: false}}}
  steps:
    - lock
    - m1 - node_drain drained n1
    - m1 - node_drain recovered n1
    - m1 - node_drain drained n2
    - m1 - node_drain recovered n2
    - lock
    - m1 - api_server_update
    - n1, n2 - node_services stopped (one at a time)
    - m1 - node_drain absent n1
    - m1 - node_drain absent n2
    - unlock

a change of containerd:
  run: site --tags=container_runtime --limit=node-1,node-2
  workers: 2
  answers:
    .* service_config containerd: {written: [config.toml]}
    .* config_files: {diff: [{before: version = 3, after: "version = 3\nnew = 1"}]}
  steps:
    - lock
    - lock
    - m1 - node_drain drained n1
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - lock
    - m1 - node_drain drained n2
    - m1 - node_drain schedulable n2
    - m1 - node_drain recovered n2
    - lock
    - lock
    - unlock

a change of the kubelet:
  run: site --tags=kubeadm_configure --limit=node-1,node-2
  workers: 2
  answers: {.* kubelet_update: {current: false, pending: rolling, drain: true}}
  steps:
    - lock
    - lock
    - lock
    - m1 - node_drain drained n1
    - n1 - kubelet_update
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - lock
    - m1 - node_drain drained n2
    - n2 - kubelet_update
    - m1 - node_drain schedulable n2
    - m1 - node_drain recovered n2
    - lock
    - unlock

a renewal of certificates:
  run: certificates
  control_plane: 1
  workers: 2
  answers: {node-. node_certificates_info: {renewal: {due: [/var/lib/kubelet/pki/kubelet-client-current.pem], restart: [kubelet]}}}
  steps: [lock, lock, n1 - node_certificates renew, lock, n2 - node_certificates renew, unlock]
