---
security_fixes:
  - playbooks - reject a temporary directory with which a host could run a command on the controller through sftp.
  - etcd - a member no longer chooses the path of a download, with which it could run a command on the controller.
  - keepalived - during an endpoint change, another host can no longer name an address to delete.
  - reset - a host that is no etcd member cannot delete the cluster ID on the controller.
  - reset - a load balancer that drops the API's traffic no longer keeps a member of a stacked etcd from leaving, which could cost the quorum.
  - restore - only control plane nodes and etcd members can report an interrupted restore.
  - site - read at most 1 MiB from an unverified API endpoint, and let only nodes report that the cluster is managed.
bugfixes:
  - playbooks - the lock lasts longer with ``kube_timeout_factor`` and with long drain timeouts.
  - playbooks - reject the strategies ``free`` and ``host_pinned``, with which hosts went on without the lock.
  - maintenance - take the lock again after the reboot of a control plane node.
  - etcd_restore - ``--limit`` no longer skips the test of the encryption keys.
