---
breaking_changes:
  - >-
    volume_restore - fails after its downloads if a volume is in no snapshot, or if its host is unreachable; so does ``--check``.
    If a script must go on without a volume, add its claim to ``kube_volume_backup_exclude``.
  - >-
    playbooks - also stop if a variable of the collection is only in ``group_vars`` or ``host_vars`` beside a playbook
    that your own imports on the way to the collection's. The run ignored it. Move it beside the inventory;
    if the cluster exists, first compare it with the value that the cluster has.
bugfixes:
  - >-
    remove_node, reset, site - no longer erase your files in ``/var/lib/kubelet`` and in ``manifests``, ``pki`` and ``tmp``
    of ``/etc/kubernetes``, your ``99-kubelet.conf`` of logind, or a program that you have installed over the collection's.
    The plan names what stays. A mount below those directories of ``/etc/kubernetes`` stops the reset of its host.
  - >-
    remove_node, reset - leave the configuration files of a Debian package that you have edited,
    and do not purge a package whose settings the host had before.
  - kubeadm - no longer changes the mode or owner of your own files in ``/etc/kubernetes`` and its ``pki``, such as ``cloud.conf``.
  - >-
    site, add_node - stop before the first worker joins if a pod of the only node could not start again with the
    control plane taint. They failed after the join. List that node under ``kube_node``, too.
  - reset - says that IP forwarding lasts until the next boot.
  - concise - if a plan refuses a run for a dead host, the last line no longer points to another task.
  - >-
    kube_addons, manifest, kubectl-gate - with ``traefik``, an Ingress is admitted if its allow list contains ``0.0.0.0/0``.
    The API server denied the HTTP-01 challenges of cert-manager. Run ``site`` to repair the policy of a running cluster.
