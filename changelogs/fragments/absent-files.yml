---
minor_changes:
  - remove_files - new module that removes many files in one call, and the folders that this leaves empty. The ``uninstall`` of container_runtime, etcd,
    external_lb, haproxy, keepalived and kubeadm uses it and tells in check mode what would go.
bugfixes:
  - haproxy, keepalived - an ``uninstall`` that was killed and is run again no longer removes the configuration that the host had before.
