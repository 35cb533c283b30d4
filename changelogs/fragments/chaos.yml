---
minor_changes:
  - status - report broken connections of pods and components, deleted objects and permissions, failing webhooks,
    and damage that would show only at the next start of a service.
bugfixes:
  - kubeadm - restore the rules of a ``hostPort`` after nftables was flushed, with the routed pod network.
  - etcd - postpone a change of the unit while a member is down, instead of failing ``site``.
