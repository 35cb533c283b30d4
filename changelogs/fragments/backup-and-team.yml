---
minor_changes:
  - backup - the file contains the CA of an external etcd. ``restore`` and the new playbook ``etcd_restore_ca`` write it to a controller that lacks it.
  - backup_verify - a new playbook that checks a backup and its password without a cluster.
  - concise - a new stdout callback, enabled in the examples, shows a failure once and counts delegated steps on the hosts that they affect.
breaking_changes:
  - backup - the password needs 12 characters, and must open the newest backup unless you set ``kube_backup_new_password``.
bugfixes:
  - backup - fail if the encryption keys are missing, or do not decrypt the Secrets of the snapshot.
  - changes - list a delegated step under the host that it has changed.
  - container_runtime, etcd - the order of keys in the inventory no longer restarts containerd or etcd. The next run may restart them once, one host at a time.
  - etcd - a controller with an outdated CA no longer replaces the certificates of a newer one.
  - etcd_restore - fail before anything stops if an API server cannot decrypt the Secrets of the snapshot.
