---
bugfixes:
  - kubeadm - a kubelet that keeps crashing is reported with its fatal error, not with a later failure to reach the API server.
  - preflight - no longer suggest ignoring missing cgroup controllers, without which the kubelet does not start.
  - preflight - report a missing version of etcd's packages together with other missing packages.
  - reset - remove a package that came along with one role and that another one has needed.
