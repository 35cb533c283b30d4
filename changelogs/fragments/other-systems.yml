---
minor_changes:
  - container_runtime, etcd, kubeadm - with dnf, packages install despite the excludes of a repository, and are held in ``/etc/dnf/dnf.conf``.
  - container_runtime - installs ``container-selinux`` if SELinux is on. On RHEL 10, it uses crun and installs ``kernel-modules-extra``.
  - kubeadm - outside Debian, each kubelet gets the ``resolvConf`` of its host. In the Red Hat family, it reads ``/etc/sysconfig/kubelet``.
  - preflight - the new check ``firewalld`` fails if firewalld blocks pods. Fixes name the commands for firewalld, sudo-rs and cgroup v2.
  - preflight - warns about a kernel without ``nft_fib``.
bugfixes:
  - haproxy - works with a build that lacks the Prometheus exporter, and sets the SELinux boolean without ``python3-libsemanage``.
  - container_runtime - uninstall no longer passes an option to ``systemctl kill`` that requires systemd 252.
  - preflight - openEuler is an untested system of the Red Hat family (a warning), not an unknown one (an error).
