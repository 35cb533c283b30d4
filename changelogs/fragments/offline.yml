---
minor_changes:
  - bundle - the new playbook downloads the binaries, images and packages of a cluster into ``kube_source_dir``.
    With ``kube_source=local``, the new role ``offline_bundle`` brings them to the hosts.
