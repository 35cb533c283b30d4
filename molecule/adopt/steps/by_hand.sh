#!/usr/bin/env bash
# Creates a kubeadm cluster on the lab's hosts as a user would from a guide, without any role. Run `lab up` and `lab programs` first.
#
#   by_hand.sh VERSION WORKER_VERSION
#
# The endpoint is port 16443 of the VIP .100. A second VIP, .101, serves the Deployment web on port 8000.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

version=$1 worker_version=$2 control_plane=(master-1 master-2 master-3) workers=(node-1)
first=${control_plane[0]}

for host in "${control_plane[@]}"; do
    install_node "$host" "$version"
done
for host in "${workers[@]}"; do
    install_node "$host" "$version" "$worker_version"
done
install_load_balancer "${control_plane[@]}"
endpoint=$(address "$first" | sed 's/[0-9]*$/100:16443/')

guide "$first" init "$version" "$(lab_variable etcd_version)" "$endpoint"
kubectl_on "$first" apply --filename=- <"$steps/network.yml"
for host in "${control_plane[@]:1}"; do
    join_node "$first" "$host" --control-plane
done
for host in "${workers[@]}"; do
    join_node "$first" "$host"
done
# Otherwise the budget of web blocks the drain of the only worker node.
kubectl_on "$first" taint nodes "${control_plane[@]}" node-role.kubernetes.io/control-plane-

# Before the workloads, so that they spread over all nodes.
kubectl_on "$first" wait nodes --all --for=condition=Ready --timeout=10m
kubectl_on "$first" label nodes --all example.com/disk=local
kubectl_on "$first" apply --filename=- <"$steps/writer.yml"
kubectl_on "$first" apply --filename=- <"$steps/../../default/steps/web.yml"
# Otherwise both pods run on the node that was ready first.
kubectl_on "$first" rollout restart deployment/coredns --namespace=kube-system
kubectl_on "$first" rollout status deployments,daemonsets --namespace=kube-system --timeout=10m
kubectl_on "$first" rollout status deployments,daemonsets --namespace=default --timeout=10m
# The previous pods of CoreDNS need some seconds to stop.
while kubectl_on "$first" get pods --namespace=kube-system | grep Terminating; do sleep 2; done
