#!/usr/bin/env bash
# policy.sh LAB fails if a NetworkPolicy lets a stranger in, or keeps a friend out. It flushes and reboots node-1.
set -euxo pipefail
on() { "$lab" exec "$1" -- "${@:2}"; }
api() { on master-2 kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl --namespace=policy "$@"; }
retry() { for _ in $(seq 30); do "$@" && return; sleep 0.3; done; return 1; }
allowed() { test "$(api exec "$1" -- /web get "http://$server:8080")" = server; }
denied() { local output; ! output=$(api exec "$1" -- /web get "http://$server:8080" 2>&1) && grep -F Timeout <<<"$output"; }
verify() {
    api wait --for=condition=Ready --timeout=60s pods --all
    server=$(api get pod server --output='jsonpath={.status.podIP}')
    [[ $server != *:* ]] || server=[$server]
    retry allowed friend-1
    retry allowed friend-2
    denied stranger-1 &
    denied stranger-2
    wait $!
}
pod() { # role, name, node
    echo "---
{apiVersion: v1, kind: Pod, metadata: {name: $2, labels: {role: $1}},
 spec: {nodeName: $3, automountServiceAccountToken: false, terminationGracePeriodSeconds: 0,
        containers: [{name: web, image: 'quorum.invalid/web:1', ports: [{name: http, containerPort: 8080}]}]}}"
}
lab=$1
objects="---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: friends},
 spec: {podSelector: {matchLabels: {role: server}},
        ingress: [{from: [{podSelector: {matchLabels: {role: friend}}}], ports: [{port: http}]}]}}
$(pod server server node-1; for n in 1 2; do pod friend friend-$n node-$n; pod stranger stranger-$n node-$n; done)"

api create namespace policy
trap 'api delete networkpolicies,pods --all; api delete namespace policy --wait=false' EXIT
retry api get serviceaccount default
# shellcheck disable=SC2016
on master-2 sh -c 'echo "$0" | kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl \
    --namespace=policy create --validate=false --filename=-' "$objects"
verify

on node-1 nft flush ruleset
retry on node-1 nft --terse list table inet quorum_kube_policy
verify

"$lab" kill node-1
"$lab" start node-1
api wait --for='jsonpath={.status.containerStatuses[0].restartCount}=1' --timeout=120s pods server friend-1 stranger-1
verify
