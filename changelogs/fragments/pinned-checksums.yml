---
security_fixes:
  - kubeadm - verify kubeadm and the kubelet of the default version with a pinned checksum.
breaking_changes:
  - kubeadm - the source ``urls`` downloads ``kubernetes-node-linux-ARCH.tar.gz`` instead of single binaries. The keys of ``kubeadm_checksums`` are versions.
bugfixes:
  - container_runtime, etcd, kubeadm - check mode no longer fails on a new host with the source ``urls``.
