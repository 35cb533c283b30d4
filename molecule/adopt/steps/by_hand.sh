#!/usr/bin/env bash
# Creates a kubeadm cluster on the lab's hosts as a user would from a guide, without any role. Run `lab up` and `lab programs` first.
#
#   by_hand.sh [--version 1.33.4] [--control-plane master-1,master-2,master-3] [--workers node-1] [--no-endpoint] [--dual-stack]
#
# The endpoint is port 16443 of the VIP .100. A second VIP, .101, serves the Deployment web on port 8000.
# With --no-endpoint, the cluster has neither a controlPlaneEndpoint nor a load balancer.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

version=1.33.4 control_plane=(master-1 master-2 master-3) workers=(node-1) has_endpoint=yes is_dual_stack=
while (($#)); do
    case $1 in
    --version) version=$2 && shift ;;
    --control-plane) IFS=, read -ra control_plane <<<"$2" && shift ;;
    --workers) IFS=, read -ra workers <<<"$2" && shift ;;
    --no-endpoint) has_endpoint= ;;
    --dual-stack) is_dual_stack=yes ;;
    *) echo "unknown option $1" >&2 && exit 2 ;;
    esac
    shift
done
first=${control_plane[0]}
hosts=("${control_plane[@]}" "${workers[@]}")

for host in "${hosts[@]}"; do
    install_node "$host" "$version"
    if [ "$is_dual_stack" ]; then guide "$host" dual_stack; fi
done
endpoint=
if [ "$has_endpoint" ]; then
    install_load_balancer "${control_plane[@]}"
    endpoint=$(address "$first" | sed 's/[0-9]*$/100:16443/')
fi

guide "$first" init "$version" "$(lab_variable etcd_version)" "$endpoint" "$is_dual_stack"
kubectl_on "$first" apply --filename=- <"$steps/../../cloud/steps/manifests.yml"
for host in "${control_plane[@]:1}"; do
    join_node "$first" "$host" --control-plane
done
for host in "${workers[@]}"; do
    join_node "$first" "$host"
done
if ((${#workers[@]} == 0)); then
    kubectl_on "$first" taint nodes --all node-role.kubernetes.io/control-plane-
fi

# Before the workloads, so that they spread over all nodes.
kubectl_on "$first" wait nodes --all --for=condition=Ready --timeout=10m
kubectl_on "$first" label nodes --all example.com/disk=local
kubectl_on "$first" apply --filename=- <"$steps/writer.yml"
# Before 1.30, the hook `sleep` needs a feature gate.
if ((${version:2:2} < 30)); then without_hook=/preStop/d; else without_hook=; fi
sed "$without_hook" "$steps/../../operate/steps/web.yml" | kubectl_on "$first" apply --filename=-
# Otherwise both pods run on the node that was ready first.
kubectl_on "$first" rollout restart deployment/coredns --namespace=kube-system
kubectl_on "$first" rollout status deployments,daemonsets --namespace=kube-system --timeout=10m
kubectl_on "$first" rollout status deployments,daemonsets --namespace=default --timeout=10m
# The previous pods of CoreDNS need some seconds to stop.
while kubectl_on "$first" get pods --namespace=kube-system | grep Terminating; do sleep 2; done
