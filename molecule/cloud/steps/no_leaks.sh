#!/usr/bin/env bash
# Fails if the password of the proxy is anywhere but in /etc/environment and in containerd's private file.
set -euo pipefail
password=$(sed -n 's/^http_proxy=.*:\(.*\)@.*/\1/p' /etc/environment)
found() { grep --recursive --files-with-matches --devices=skip --file=<(echo "$password") "$@" || true; }

test "$(found /etc /var/lib/kubelet /var/lib/quorum.kube /var/log | sort | xargs)" = '/etc/containerd/quorum-kube.env /etc/environment'
test "$(stat --format=%a /etc/containerd/quorum-kube.env)" = 600
test -z "$(journalctl --no-pager --all | found -)"
test -z "$(found "/proc/$(pidof kubelet)/environ")"
if [ -e /etc/kubernetes/admin.conf ]; then
    objects=$(env -i /usr/local/bin/kubectl --kubeconfig=/etc/kubernetes/admin.conf --cache-dir=/run/quorum-kube-kubectl \
        get pods,daemonsets,deployments,configmaps,events --all-namespaces --output=json)
    test -z "$(grep -iE "$password|https?_proxy" <<<"$objects" || true)"
fi
test "$(ctr --namespace=k8s.io images list --quiet | grep -c /pause:)" = 1
