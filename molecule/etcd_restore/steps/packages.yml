---
# The binaries come from packages, and the WAL has its own directory.
kube_source: packages
etcd_wal_dir: /srv/etcd
