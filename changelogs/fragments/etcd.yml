---
minor_changes:
  - etcd - renew certificates one member at a time, even if all are due.
  - etcd - hosts no longer need ``openssl``.
bugfixes:
  - etcd - with ``kube_source=packages``, start the unit of the role instead of that of the package.
  - etcd - support moving the data out of a directory that is a mount point.
  - etcd - update the initial cluster settings from the inventory until the member has data.
  - etcd - ``uninstall`` cleans up after a run that was interrupted before etcd was configured.
  - reset - delete the record of the etcd cluster, so that ``site`` can create a new one. An interrupted reset can be
    repeated.
