# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read which API endpoint a host uses and serves."""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any, Optional

from ..._base.host.timeouts import scaled
from ..._base.urls import url
from ..._base.x509 import alternative_names
from ..._kubeadm.config import server_of
from ..._kubeadm.host.cluster_state import ca_cert_hash, read_record
from ..._kubeadm.host.control_plane import api_error
from ..._kubeadm.host.kubectl import local_api_server, try_kubectl
from ..._kubeadm.paths import ADMIN_CONF, KUBELET_CONF, KUBERNETES_DIR, PKI
from ..._linux.host import Host
from ..._linux.info import installed_roles, resolve_names
from ..._load_balancer.haproxy import frontend_binds
from ..._load_balancer.host.haproxy import replacement_problems as lost_by_haproxy
from ..._load_balancer.host.keepalived import replacement_problems as lost_by_keepalived
from ..._load_balancer.keepalived import configured_instances
from ..endpoint import Endpoint, Usage, declared_server, differences, managed_addresses
from .record import read_change_record

# Each kubeconfig, and the component that reads it only when it starts.
KUBECONFIGS = {
    ADMIN_CONF: "",
    f"{KUBERNETES_DIR}/super-admin.conf": "",
    KUBELET_CONF: "kubelet",
    f"{KUBERNETES_DIR}/controller-manager.conf": "kube-controller-manager",
    f"{KUBERNETES_DIR}/scheduler.conf": "kube-scheduler",
}
_HAIRPIN_ATTEMPTS = 3
_RESOLVE_SECONDS = 5


def read_usage(host: Host) -> Usage:
    """Return how the node reaches the API."""
    local = local_api_server(host)
    own = [url("https", name, local[1]) for name in (local[0], "127.0.0.1", "localhost")] if local else []
    servers = {path: server_of(host.read(path)) for path in KUBECONFIGS}
    sans: list[str] = []
    with suppress(ValueError, IndexError):  # a missing or damaged certificate says nothing about the endpoint
        sans = alternative_names(host.read(f"{PKI}/apiserver.crt"))
    if not local and any(map(host.exists, (f"{KUBERNETES_DIR}/scheduler.conf", f"{PKI}/sa.key"))):
        # Without the manifest, the local API server in a component's kubeconfig would look like an old endpoint.
        servers = {path: server for path, server in servers.items() if not KUBECONFIGS[path]}
    remote = {path: server for path, server in servers.items() if server and server not in own}
    declared = None
    # The local API server is the endpoint of a cluster without a load balancer, but also a choice of one admin.
    if local and servers[ADMIN_CONF] in own and (declared := _declared_server(host, local[1])) is not None:
        remote.update({path: declared or own[0] for path in servers if servers[path] in own and not KUBECONFIGS[path]})
    return Usage(
        servers=remote,
        hosts=managed_addresses(host.read("/etc/hosts")),
        cert_sans=sans,
        record=read_change_record(host),
        lacks_endpoint=declared == "",
    )


def _declared_server(host: Host, default_port: int) -> Optional[str]:
    """Return the URL of the cluster's controlPlaneEndpoint, "" if it has none, or None without an API."""
    target = ("configmap", "kubeadm-config", "--namespace=kube-system")
    result = try_kubectl(host, ADMIN_CONF, "get", *target, "--output=json")
    if result.rc:
        return None
    return declared_server(json.loads(result.stdout).get("data", {}).get("ClusterConfiguration", ""), default_port)


def is_managed(host: Host) -> bool:
    """Return whether the collection has joined the host to a cluster."""
    return bool((read_record(host) or {}).get("done"))


def endpoint_state(host: Host, endpoint: Endpoint) -> dict[str, Any]:
    """Return what preflight needs to plan an endpoint change. `ca_cert_hash` is empty unless the host is a node."""
    managed, roles, usage = is_managed(host), installed_roles(host), read_usage(host)
    is_node = host.exists(KUBELET_CONF) and (managed or read_record(host) is None)
    ca = ca_cert_hash(host) if is_node else ""
    haproxy = host.read("/etc/haproxy/haproxy.cfg") if "haproxy" in roles else ""
    keepalived = host.read("/etc/keepalived/keepalived.conf") if "keepalived" in roles else ""
    found = differences(usage, endpoint)
    must_exist = endpoint.mode == "external" or (not endpoint.is_managed and found)
    return {
        "managed": managed,
        "ca_cert_hash": ca,
        "differences": found,
        "lacks_endpoint": usage.lacks_endpoint,
        "maps_name": endpoint.name in usage.hosts,
        "resolved": None
        if endpoint.is_managed
        else resolve_names([endpoint.name], scaled(_RESOLVE_SECONDS))[endpoint.name],
        "unmanaged_services": _unmanaged_services(host) if endpoint.is_managed else [],
        "servers": sorted(set(usage.servers.values())),
        "binds": frontend_binds(haproxy),
        "vrids": {instance.address: instance.vrid for instance in configured_instances(keepalived)},
        "busy_methods": _busy_methods(host, endpoint),
        "load_balancer_error": _load_balancer_error(host, endpoint) if ca and must_exist else "",
    }


def _unmanaged_services(host: Host) -> list[str]:
    """Return which of haproxy and keepalived run with the configuration of another tool."""
    checks = {"haproxy": lost_by_haproxy, "keepalived": lost_by_keepalived}
    return [name for name, problems in checks.items() if problems(host)]


def _busy_methods(host: Host, endpoint: Endpoint) -> list[str]:
    """Return the methods of the role external_lb that can serve only one load balancer, and serve another one."""
    unit = host.read("/etc/systemd/system/quorum-kube-lb-address.service")
    redirected = json.loads(host.read("/etc/quorum.kube/lb-redirect.json") or "{}").get("load_balancer")
    busy = {
        "local_address": unit and endpoint.address not in unit.split(),
        "redirect": redirected not in (None, {"address": endpoint.address, "port": endpoint.port}),
    }
    return [method for method, is_busy in busy.items() if is_busy]


def _load_balancer_error(host: Host, endpoint: Endpoint) -> str:
    """Ask for the name `kubernetes`, which every certificate from kubeadm has."""
    error, target = "", endpoint.address if endpoint.is_managed else endpoint.name
    for _attempt in range(_HAIRPIN_ATTEMPTS):
        if not (error := api_error(host, target, endpoint.port, "kubernetes", timeout=1)):
            break
    return error
