---
bugfixes:
  - container_runtime - CNI plugins that report no version, such as Debian's, are no longer installed and verified again in each run.
  - container_runtime - containerd is no longer installed and verified in each run if its version has build metadata, such as ``2.1.9+unknown``.
  - kubeadm - ``site --check`` no longer fails for a host that is new to a running cluster with the routed network.
  - container_runtime - imported images are flushed to the disk, so that a power failure leaves no empty files in them.
  - upgrade - etcd members unpack images one at a time, because busy disks on all of them delayed API requests.
  - upgrade - installing binaries and importing images flushes the disk in small parts, because one large flush delayed API requests.
  - upgrade - the staged files are removed on one node at a time, because removing them everywhere at once delayed API requests on shared disks.
minor_changes:
  - etcd, kubeadm, status - a run that changes nothing calls fewer modules.
  - etcd - new systemd units have the mode 0600 (CIS 1.1.7).
