#!/usr/bin/env bash
# Prints what an adoption must leave as it is, one fact on each line, for diff: fingerprint.sh HOST…
set -euo pipefail
lab=$(dirname "$0")/../../lab/lab

facts() {
    ctr --namespace=k8s.io tasks list | awk '$3 == "RUNNING" { print $1 }' | while read -r id; do
        names=$(grep -oP '"io.kubernetes.cri.(sandbox|container)-name":"\K[^"]+' "/run/containerd/io.containerd.runtime.v2.task/k8s.io/$id/config.json")
        echo "container $(tac <<<"$names" | paste -sd/) ${id:0:12}"
    done
    for unit in containerd kubelet haproxy keepalived; do
        echo "service $unit $(systemctl show --value --property=MainPID "$unit")"
    done
    find /etc/{containerd,haproxy,keepalived,cni,kubernetes,hosts,default/kubelet,sysctl.d/k8s.conf} /var/lib/kubelet/{config.yaml,kubeadm-flags.env} \
        /{etc,lib}/systemd/system/{containerd,kubelet,haproxy,keepalived}.service* /usr/bin/{kube*,containerd} /usr/local/bin/{kube*,containerd} \
        -type f -exec cksum {} + 2>/dev/null | awk '{ print "file", $3, $1 }'
    ip -4 -oneline address show eth0 | awk '{ print "address", $4 }'
    sed 's/^/writer /' /srv/writer/starts 2>/dev/null
    true
}

for host; do
    "$lab" exec "$host" -- bash -c "$(declare -f facts); facts" </dev/null | sort | sed "s/^/$host /"
done
