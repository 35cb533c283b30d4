#!/usr/bin/env bash
# moved.sh OLD NEW VIP fails unless the host and the cluster have moved from the endpoint OLD (name:port) to NEW at VIP.
set -eux
old=$1 new=$2 vip=$3

test -z "$(grep -lF "${old%:*}" /etc/hosts /etc/kubernetes/*.conf)"
test -z "$(ss -Hltn src 127.0.64.43)"
# The pods in the network of the host have a copy of its file.
copies=$(grep -l 'host network' /var/lib/kubelet/pods/*/etc-hosts)
test -z "$(xargs grep -LxF "$vip ${new%:*}" <<<"$copies")"

clients=(kube-proxy kubelet)
if [ -e /etc/kubernetes/admin.conf ]; then
    clients=(kube-proxy kube-scheduler)
    export KUBECONFIG=/etc/kubernetes/admin.conf KUBECACHEDIR=/run/quorum-kube-kubectl
    for map in kube-system/kubeadm-config kube-system/kube-proxy kube-public/cluster-info; do
        kubectl get configmap --namespace="${map%/*}" "${map#*/}" --output=json | grep -qF "$new"
    done
    kubectl wait --for=condition=Ready nodes --all --timeout=0
fi
for client in "${clients[@]}"; do
    ss -Htnp state established dst "$vip:${new#*:}" | grep -qF "\"$client\""
done
