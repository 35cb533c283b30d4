#!/usr/bin/env bash
# references.sh WORD... prints where this host or the cluster still refers to one of these names and addresses.
set -euo pipefail
state() {
    grep -rIs '' /etc/{hosts,etcd,haproxy,keepalived,kubernetes,quorum.kube,ssh/ssh_*} /root/.ssh/authorized_keys || true
    ip route
    nft list table inet quorum_kube_pods
    if [ -e /etc/kubernetes/admin.conf ]; then
        openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -ext subjectAltName
        etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/pki/ca.crt \
            --cert=/etc/etcd/pki/health.crt --key=/etc/etcd/pki/health.key member list
        kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl \
            get nodes,pods,configmaps,endpointslices --all-namespaces --output=yaml
    fi
}
state | { grep --fixed-strings --word-regexp "${@/#/--regexp=}" || true; }
