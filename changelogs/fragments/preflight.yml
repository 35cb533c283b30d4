---
bugfixes:
  - preflight - check that the files of ``kube_network_manifests`` exist.
  - preflight - report how many errors cannot be ignored.
  - preflight - report misspelled groups, such as ``kube_nodes``.
  - preflight - an invalid ``kube_etcd`` no longer hides other problems.
  - preflight - do not report a port that is closed during the check.
