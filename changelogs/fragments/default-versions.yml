---
breaking_changes:
  - >-
    site - the default ``kube_version`` is 1.37.4, because the scheduler of 1.37.2 can crash. If your inventory does not set ``kube_version``, run
    ``upgrade``, or set it to ``1.37.2``.
  - >-
    site - the next run updates containerd to 2.4.4 and etcd to 3.6.18, one node at a time,
    unless your inventory sets ``container_runtime_version`` or ``etcd_version``.
    With an offline bundle, first run ``bundle`` again, also for the new images of metrics-server and the add-ons.
  - >-
    container_runtime - containerd 2.4.4 refuses some redirects of a registry, such as those of Alibaba Cloud's Enterprise registry inside a VPC.
    If you use such a registry, first read "A registry that redirects" in ``docs/mirrors.md``.
  - >-
    container_runtime - the collection has no pin for containerd 2.4.4. With a public mirror, set its checksum in ``container_runtime_checksums``;
    otherwise the run warns.
  - >-
    addons - from Kubernetes 1.35 on, the next run updates ``calico`` to 3.33.1, which has other images, and limits the size of Calico's own policies.
    First read Calico's upgrade notes for 3.33. Older clusters get 3.32.4.
  - kubeadm - from Kubernetes 1.34 on, the next ``site`` updates metrics-server to 0.9.2. With your own ``imageRepository``, first provide that image.
security_fixes:
  - container_runtime - the default containerd is 2.4.4, which fixes three CVEs, and an AppArmor fault that crashes PostgreSQL on Ubuntu 26.04.
  - etcd - the default version is 3.6.18, which fixes a bypass of RBAC and two missing fsyncs.
  - addons - ``local-path`` is 0.0.39, which has newer libraries.
