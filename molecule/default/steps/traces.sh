#!/usr/bin/env bash
# `traces.sh remember` saves the state that a cluster changes; `traces.sh compare` fails if it differs.
set -u
before=/var/tmp/traces-of-a-cluster
traces() {
    ls /etc/systemd/system /usr/local/bin /opt /etc/sysctl.d /etc/modules-load.d
    find /etc/kubernetes 2>&-
    find /etc/cni /var/lib/cni /var/lib/kubelet -type f 2>&-
    dpkg-query --show --showformat '${Package}\n'
    ip route
    nft list tables
    ip -brief link | cut -d' ' -f1 | cut -d@ -f1
}
case $1 in
    remember) traces | sort >$before ;;
    compare) traces | sort | diff $before - ;;
esac
