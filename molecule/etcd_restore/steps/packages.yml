---
# The binaries come from packages, and the WAL has its own directory.
kube_source: packages
etcd_wal_dir: /srv/etcd
# A harmless flag with every character that is special in a systemd unit.
etcd_extra_flags:
  host-whitelist: 'a"b\c%n$HOME ü''d\'
