---
the control plane changes one node at a time:
  run: site --tags=kubeadm_configure
  answers: {.* control_plane_settings_info: {state: {due: [kube-apiserver]}}}
  steps:
    - lock
    - lock
    - lock
    - m1, m2, m3 - control_plane_settings kube-apiserver (one at a time)
    - unlock
  goes_on_after: []

an API server gets the keys of all nodes before it restarts:
  run: site --tags=kubeadm_configure
  answers: {master-2 control_plane_settings_info: {state: {needs_restart: true}}}
  steps:
    - lock
    - lock
    - lock
    - m1, m2, m3 - control_plane_settings keys (one at a time)
    - m2 - control_plane_settings server
    - unlock
  goes_on_after: []

a limit postpones a setting, and asks no other node for its keys:
  run: site --tags=kubeadm_configure --limit=master-1
  answers: {.* control_plane_settings_info: {state: {due: [claim, kube-apiserver]}}}
  steps: [lock, lock, lock, m1 - control_plane_settings claim, unlock]

an invalid setting changes no kubelet and no API server:
  run: site --tags=kubeadm_configure
  answers:
    .* control_plane_settings_info: {state: {due: [kube-apiserver], problems: [unknown flag]}}
    node-1 kubelet_update: {current: false, pending: rolling}
  error: unknown flag
  steps: [lock, lock]

a node of another cluster is not set up:
  run: site --tags=kubeadm --limit=node-1
  answers: {node-1 kubeadm_info: {next_step: fail, reason: has another CA}}
  error: has another CA
  steps: [lock, lock]

a node with problems is not set up:
  run: site --tags=kubeadm --limit=node-1
  answers: {node-1 kubeadm_info: {problems: [has another version]}}
  error: has another version
  steps: [lock, lock]

an endpoint needs its name in the certificate:
  run: site --tags=kubeadm --limit=master-1
  answers: {master-1 kubeadm_info: {cert_sans: [old.example.com]}}
  error: the API server certificate is not valid for api.example.com
  steps: [lock, lock]

a blank control plane node neither initializes nor joins if the first one is lost:
  run: site --limit=master-2 --tags=kubeadm_init,kubeadm_join
  answers: {master-2 kubeadm_info: {next_step: wait, state: clean, reason: finds no ready API server}}
  error: "master-2 cannot join: it finds no ready API server"
  steps: [lock, lock]

a node does not join without credentials:
  run: site --limit=node-1 --tags=kubeadm_join
  answers: {node-1 kubeadm_info: {next_step: join, state: clean}, .* kubeadm_join_credentials: fails}
  error: cannot create join credentials for node-1
  steps: [lock, lock]

a failed download stops site before the lock:
  run: site
  answers:
    node-1 host_info: {sources: {archives: [{project: etcd, version: 3.6.5}]}}
    node-1 release_binaries: fails
  error: an injected fault
  steps: [n1 - release_binaries]

check mode shows that the drain for a setting would lose a pod:
  run: site --tags=kubeadm --check --limit=node-1
  answers:
    node-1 kubelet_update: {current: false, pending: rolling, drain: true}
    master-1 node_drain drained node-1: {failed: true, msg: would reject a new pod}
  error: would reject a new pod
  steps: []

a refused field stops site before any role, and leaves no lock:
  run: site
  answers:
    node-1 survey kubelet_update:
      failed: true
      refuses: true
      problems: [{place: kubeadm_kubelet_configuration of node-1, found: cgroupfs, expected: systemd}]
  error: cgroupfs (expected systemd)
  steps: [lock, unlock]

a running node gets crictl without a rollout:
  run: site --tags=container_runtime --limit=node-1
  answers:
    node-1 container_runtime_info: {installs_crictl: true}
    node-1 container_runtime_test: fails
  steps: [lock, n1 - release_binaries, lock, lock, unlock]

a source without crictl installs nothing, and does not stop site:
  run: site --tags=container_runtime --limit=node-1
  answers: {node-1 container_runtime_info: {crictl_problem: missing}}
  steps: [lock, lock, lock, unlock]

a field of containerd without a class gets a drain:
  run: site --tags=container_runtime
  answers:
    .* service_config containerd: {written: [config.toml]}
    master-1 config_files: {diff: [{before: version = 3, after: "version = 3\noom_score = 1"}]}
    node-1 config_files: {diff: [{before: version = 3, after: "version = 3\nnew = 1"}]}
    master-. config_files: {diff: []}
  steps:
    - lock
    - lock
    - lock
    - lock
    - lock
    - m1 - node_drain drained n1
    - m1 - node_drain schedulable n1
    - m1 - node_drain recovered n1
    - lock
    - lock
    - unlock

a drained node returns after the rollback of containerd, and the next one does not change:
  run: site --tags=container_runtime --limit=master-3,node-1
  answers:
    .* service_config containerd: {written: [config.toml]}
    .* config_files: {diff: [{before: version = 3, after: "version = 3\nnew = 1"}]}
    master-3 container_runtime_test: fails
  error: an injected fault
  steps: [lock, lock, m3 - node_drain drained m3, m3 - node_drain schedulable m3, m3 - node_drain recovered m3]

a second manifest stops site before any role:
  run: site
  answers:
    master-2 survey control_plane_settings_info: {refuses: true, state: {problems: ["/etc/kubernetes/manifests/a.bak on master-2: a second manifest"]}}
  error: a second manifest
  steps: [lock, unlock]

a lost manifest of etcd without its data stops site before any role:
  run: site
  answers:
    master-2 survey kubeadm_info: {damaged_files: [/etc/kubernetes/manifests/etcd.yaml]}
    master-2 survey kubeadm$: {failed: true, refuses: true, problems: [{place: /etc/kubernetes/manifests/etcd.yaml, found: no WAL, expected: data}]}
  error: no WAL (expected data)
  steps: [lock, unlock]

a drain that would lose a pod stops site before any role:
  run: site
  answers:
    node-1 survey service_config:
      changed: true
      diff: [{after_header: /etc/containerd/config.toml, before: version = 3, after: "version = 3\nnew = 1"}]
    .* membership_info:
      snapshot: >-
        [{"kind": "Node", "metadata": {"name": "node-1"}},
         {"kind": "Pod", "metadata": {"name": "bare", "namespace": "shop"}, "spec": {"nodeName": "node-1", "containers": [{"name": "a"}]}}]
  error: shop/bare
  steps: [lock, unlock]

a node that has joined fails the run if no API server is ready:
  run: site --limit=node-1 --tags=kubeadm_run
  answers: {node-1 kubeadm_info: {api_servers: []}}
  error: node-1 has joined the cluster, but no API server is ready
  steps: [lock, lock]
