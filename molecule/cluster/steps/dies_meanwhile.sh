#!/usr/bin/env bash
# Runs a command, and kills a host while kubeadm runs on it: dies_meanwhile.sh LAB HOST COMMAND…
lab=$1 host=$2
begun='until grep -qs "\"done\": false" /var/lib/quorum.kube/kubeadm.json; do sleep 0.1; done; sleep 3'
{ "$lab" exec "$host" -- sh -c "$begun" && "$lab" kill "$host"; } >&2 &
shift 2
exec "$@"
