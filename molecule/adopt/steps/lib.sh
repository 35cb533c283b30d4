# Functions for the controller that follow the guide on the lab's hosts.
# shellcheck shell=bash
steps=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
lab=$steps/../../lab/lab

# guide HOST FUNCTION [ARGUMENT]…
guide() {
    echo "$1: $2" >&2
    "$lab" exec "$1" -- bash -c "$(cat "$steps/guide.sh")" guide "${@:2}" </dev/null
}

on() { "$lab" exec "$1" -- "${@:2}"; }

kubectl_on() { on "$1" kubectl --kubeconfig=/etc/kubernetes/admin.conf "${@:2}"; }

address() { "$lab" status | awk -v "host=$1" '$1 == host { print $2 }'; }

lab_variable() { "$lab" connection --list | grep -oP "\"$1\": \"\K[^\"]+" | sort -u; }

# repository HOST VERSION: like pkgs.k8s.io, the host's repository has one minor version
repository() {
    "$lab" exec "$1" -- bash -s "$2" "$(lab_variable container_runtime_version)" "$(lab_variable container_runtime_cni_version)" \
        <"$steps/repository.sh"
}

# install_node HOST VERSION [PACKAGE_VERSION]
install_node() {
    repository "$1" "${3:-$2}"
    guide "$1" packages
    guide "$1" runtime "$2"
    guide "$1" images "$2"
}

# install_load_balancer HOST…
install_load_balancer() {
    local host addresses=()
    for host; do addresses+=("$(address "$host")"); done
    for host; do guide "$host" load_balancer "${addresses[@]}"; done
}

# join_node MEMBER HOST [--control-plane]
join_node() {
    local command
    command=$(guide "$1" join_command "${@:3}")
    # shellcheck disable=SC2086
    guide "$2" join $command
}
