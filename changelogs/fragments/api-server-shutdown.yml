---
minor_changes:
  - kubeadm - the API servers of a new cluster end their watches when they stop, which shortens each restart by about 30 seconds.
bugfixes:
  - kubeadm - no longer mistake haproxy for the API server if both use the same port.
