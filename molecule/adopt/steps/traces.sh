#!/usr/bin/env bash
# Prints what has the name of the collection, and then fails: traces.sh files HOST…, or traces.sh objects CONTROL_PLANE_HOST
# Unlike unmanage, it searches the whole disk and each kind of object. Backups, logs and events may stay.
set -euo pipefail
. "$(dirname "$0")/lib.sh"

files() {
    local skipped='/(dev|proc|sys|opt/lab|run/containerd|run/systemd|var/(backups|cache/lab-bytecode|lib/containerd|log))'
    find / -regextype posix-extended -regex "$skipped" -prune -o -iname '*quorum[-._]*' -print
    grep -rIis 'quorum[-._]kube' /etc /root/.ssh /var/lib/kubelet/{config.yaml,kubeadm-flags.env}
    systemctl list-units --all --plain --no-legend --state=active,failed 'quorum*' 'etcd-backup*'
}

objects() {
    kubectl get "$(kubectl api-resources --verbs=list --output=name | grep -v '^events' | paste -sd,)" --all-namespaces --output=yaml 2>/dev/null |
        grep -iE '^kind: List|quorum[-._]kube' || echo 'cannot list the objects'
}

found=$(for host in "${@:2}"; do
    on "$host" bash -c "$(declare -f "$1"); $1" </dev/null | sed -e '/^kind: List/d; \|quorum.kube/restarted-at|d' -e "s/^/$host: /"
done)
echo "$found"
test -z "$found"
