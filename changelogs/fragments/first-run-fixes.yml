---
bugfixes:
  - kubeadm - a kubelet that keeps crashing is reported with its fatal error, not with a later failure to reach the API server.
  - preflight - no longer suggest ignoring missing cgroup controllers, without which the kubelet does not start.
  - preflight - report a missing version of etcd's packages together with other missing packages.
  - reset - remove a package that came along with one role and that another one has needed.
  - kubeadm - the API server keeps running when the deleted Node of a control plane node registers again.
  - site - no longer warn about ``remote_tmp`` on new hosts with sudo.
minor_changes:
  - status - warn if an external load balancer accepts no connections, which the nodes do not notice.
