# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that move a running cluster to another API endpoint, in their order. Each can be repeated."""

from __future__ import annotations

import json
from collections.abc import Collection
from contextlib import suppress
from functools import partial
from typing import Any

from ..._base.errors import InputError, Problem
from ..._base.urls import host_port
from ..._kubeadm.config import with_server
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.control_plane import wait_for
from ..._kubeadm.host.kubectl import kubectl
from ..._kubeadm.host.listing import list_items
from ..._linux.files import FileChanges, read_exact
from ..._linux.host import Host
from ..endpoint import ChangeRecord, Endpoint, managed_addresses, missing_sans, pinned_pods, started, with_endpoint
from .record import RECORD
from .usage import KUBECONFIGS, read_usage

_PROBES = 10
_KUBE_PROXY = ("--namespace=kube-system", "--selector=k8s-app=kube-proxy")


def check_nodes(host: Host, nodes: Collection[str]) -> None:
    """Raise InputError if the cluster has a node that is not listed, because it would lose the API."""
    names = kubectl(host, "get", "nodes", "--output=jsonpath={.items[*].metadata.name}").split()
    if unknown := [name for name in names if name not in nodes]:
        expected = "every node in the inventory, or it loses the API; add it there, or run kubectl delete node"
        raise InputError([Problem("API endpoint change", f"the inventory lacks {', '.join(unknown)}", expected)])


def extend_certificate(host: Host, endpoint: Endpoint, node_name: str) -> bool:
    """Record that a change has begun, and add the endpoint to the certificate. Return whether that was missing."""
    usage = read_usage(host)
    _save(host, started(usage))
    if missing := missing_sans(usage, endpoint):
        control_plane.reissue_api_certificate(host, node_name, missing)
    return bool(missing)


def probe(host: Host, endpoint: Endpoint) -> None:
    """Wait until several connections in a row, and so all API servers, work the way the node is about to connect."""
    address, port = endpoint.name_addresses[0], endpoint.port

    def error() -> str:
        errors = (control_plane.api_error(host, address, port, endpoint.name) for _attempt in range(_PROBES))
        return next(filter(None, errors), "")

    wait_for(host, f"the new API endpoint {host_port(address, port)}", "a response from the API", error)


def move_node(host: Host, endpoint: Endpoint, node_name: str) -> bool:
    """Point /etc/hosts and the kubeconfigs at the endpoint, and restart their users. Return whether that was due."""
    usage, changes = read_usage(host), FileChanges(host)
    changes.stage("/etc/hosts", with_endpoint(read_exact(host, "/etc/hosts") or "", endpoint))
    for path in usage.servers:
        changes.stage(path, with_server(host.read(path), endpoint.server))
    # A new address alone needs a restart too, because a component keeps its connection to the old one.
    affected = [KUBECONFIGS[path] for path in usage.servers if changes.changed and KUBECONFIGS[path]]
    record = started(usage)._replace(restart=sorted({*usage.record.restart, *affected}))
    _save(host, record)
    changes.apply()
    for component in record.restart:
        if component == "kubelet":
            host.run(["systemctl", "restart", "kubelet"], check=True)
            expected = "a heartbeat through the new API endpoint"
            control_plane.wait_for_heartbeat(host, node_name, host.clock.time(), expected)
        else:
            control_plane.restart_component(host, component)
    _save(host, record._replace(restart=()))
    return bool(changes.changed or record.restart)


def move_cluster(host: Host, endpoint: Endpoint, nodes: Collection[str]) -> None:
    """Update the ConfigMaps that name the endpoint, and replace kube-proxy on `nodes`, one at a time.

    Raise InputError if other pods still depend on the previous endpoint.
    """
    sans = control_plane.cluster_configuration(host).get("apiServer", {}).get("certSANs", [])
    patch = {
        "controlPlaneEndpoint": host_port(endpoint.name, endpoint.port),
        "apiServer": {"certSANs": list(dict.fromkeys([*sans, *endpoint.sans]))},
    }
    control_plane.patch_cluster_configuration(host, patch)
    for place in (("kube-public", "cluster-info", "kubeconfig"), ("kube-system", "kube-proxy", "kubeconfig.conf")):
        control_plane.edit_config_map(host, *place, lambda text: with_server(text, endpoint.server))
    # A rolling update of the DaemonSet would stop at a node whose host was reinstalled and has yet to join.
    for pod in _pods(host, *_KUBE_PROXY):
        if pod["spec"].get("nodeName") in nodes:
            _replace_kube_proxy(host, pod["metadata"]["name"], pod["spec"]["nodeName"])
    running = _pods(host, "--all-namespaces", "--field-selector=status.phase=Running")
    if pinned := list(pinned_pods(running, read_usage(host).record.previous, endpoint)):
        expected = f"{endpoint.name} and {endpoint.port}; both endpoints work now: update the pods and run site again"
        raise InputError([Problem("KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT", ", ".join(pinned), expected)])


def _pods(host: Host, *filters: str) -> list[dict[str, Any]]:
    return list_items(partial(kubectl, host), "pods", *filters)


def _replace_kube_proxy(host: Host, name: str, node: str) -> None:
    """Services keep working meanwhile, because the rules of kube-proxy stay in the kernel."""

    def error() -> str:
        pods = _pods(host, *_KUBE_PROXY, f"--field-selector=spec.nodeName={node}")
        ready = any(container["ready"] for pod in pods for container in pod["status"].get("containerStatuses", ()))
        return "" if ready else "no ready pod"

    kubectl(host, "delete", "pod", name, "--namespace=kube-system", "--ignore-not-found")
    wait_for(host, f"kube-proxy on {node}", "a new pod", error)


def finish(host: Host, endpoint: Endpoint) -> None:
    """Update the copies of /etc/hosts in running pods, and record that the change is complete.

    A pod in the host's network gets a copy when a container starts (kubernetes/kubernetes
    pkg/kubelet/kubelet_pods.go, ensureHostsFile, 1.37). It is a bind mount, so it must be written in place.
    """
    previous = read_usage(host).record.previous
    for path in host.glob("/var/lib/kubelet/pods/*/etc-hosts"):
        if managed_addresses(text := read_exact(host, path) or ""):
            with suppress(FileNotFoundError), open(host.path(path), "r+b") as file:
                file.write(with_endpoint(text, endpoint, previous).encode("utf-8", "surrogateescape"))
                file.truncate()
    _save(host, ChangeRecord(endpoint.address))


def _save(host: Host, record: ChangeRecord) -> None:
    host.write(RECORD, json.dumps(record._asdict()))
