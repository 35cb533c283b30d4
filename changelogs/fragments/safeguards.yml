---
minor_changes:
  - status - check services, edited files, disks, memory, swap, clocks, certificates, the control plane and its pods.
  - preflight - apply the rules of each role, and report expiring certificates and swap that returns at boot.
  - preflight, status - warn that the routed pod network does not enforce NetworkPolicy.
  - container_runtime - change running nodes one by one, and stop if a node no longer starts pods.
  - site - stop after a task has failed on a control plane node.
security_fixes:
  - container_runtime - hide ``container_runtime_environment`` from local users and logs. If it contains
    passwords, change them, because they were readable before.
  - container_runtime - hold the containerd package, and pin the checksums of the default versions.
  - kubeadm - local users can no longer block a run. The checksum of kubectl is pinned.
  - kubeadm - ``kubeadm_super_admin_kubeconfig`` moves ``super-admin.conf`` to the controller.
  - preflight - warn if the cluster CA key would reach temporary files because pipelining is off.
bugfixes:
  - kubeadm - do not create a second cluster while the first has no quorum. See ``kubeadm_init_confirm``.
  - kubeadm - fail if no API server is ready.
  - preflight - reject a string as the value of a list or mapping, and report all invalid labels at once.
  - preflight - recognize a disconnected network, a missing ``kube_node_ip`` and a VIP that was added by hand.
  - container_runtime - report a missing containerd instead of a template error.
  - hosts - add a missing ``localhost``.
  - keepalived - name the load balancers that ``--limit`` excludes.
