# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module api_server_update: adapt an API server to hosts that have joined or left the cluster."""

from __future__ import annotations

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.x509 import alternative_names, common_name
from ..._etcd.members import health_error
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.cluster_state import host_lock
from ..._kubeadm.host.kubectl import local_api_server
from ..._kubeadm.paths import API_MANIFEST, KUBELET_CLIENT, PKI
from ..._linux.host import Host
from ..membership import etcd_servers, with_etcd_servers
from .membership import Hosts, etcd_client, update_cert_sans


def work(host: Host, params: Params) -> Result:
    with host_lock(host):
        reissued = remove_sans(host, params["node_name"], params["removed_sans"])
        restarted = set_etcd_endpoints(host, params["etcd_endpoints"], params["api_servers"])
    return {"changed": reissued or restarted, "restarted": restarted}


def remove_sans(host: Host, node_name: str, removed: list[str]) -> bool:
    if not removed:
        return False
    configured = update_cert_sans(host, removed=removed)
    issued = not set(removed).isdisjoint(alternative_names(host.read(f"{PKI}/apiserver.crt")))
    if issued and not host.check_mode:
        control_plane.reissue_api_certificate(host, node_name, removed=removed)
    return configured or issued


def set_etcd_endpoints(host: Host, desired: list[str], api_servers: Hosts) -> bool:
    manifest, client = host.read(API_MANIFEST), etcd_client(host, [])
    current = etcd_servers(manifest)
    # In check mode, new members do not run yet.
    urls = [url for url in desired if url in current or host.check_mode or not health_error(*client.status(url))]
    if not desired or set(urls) == set(current):
        return False
    config = control_plane.cluster_configuration(host)
    overridden = any(arg["name"] == "etcd-servers" for arg in config.get("apiServer", {}).get("extraArgs", []))
    if overridden or "external" not in config["etcd"]:
        return False
    if host.check_mode:
        return True
    # An empty etcd would look like a cluster from which everything was deleted.
    clusters = {url: status.cluster_id for url in {*current, *urls} if (status := client.status(url).status)}
    if len(set(clusters.values())) != 1 or clusters.keys().isdisjoint(urls):
        expected = f"healthy members of the cluster at {', '.join(current)}; see quorum.kube.status -v"
        raise InputError([Problem("etcd endpoints", ", ".join(desired), expected)])
    wait_for_another_server(host, api_servers)
    # From 1.35, kubeadm fills httpEndpoints with a copy of the endpoints, unless it is set.
    control_plane.patch_cluster_configuration(host, {"etcd": {"external": {"endpoints": urls, "httpEndpoints": None}}})
    old = control_plane.component_processes(host, "kube-apiserver")
    host.write(API_MANIFEST, with_etcd_servers(manifest, urls), 0o600)
    control_plane.wait_for_component(host, "kube-apiserver", old)
    control_plane.wait_for_node_contact(host, common_name(host.read(KUBELET_CLIENT)).removeprefix("system:node:"))
    return True


def wait_for_another_server(host: Host, api_servers: Hosts) -> None:
    address, port = local_api_server(host) or ("", 0)
    others = [server["address"] for server in api_servers if server["address"] != address]

    def error() -> str:
        errors = [control_plane.api_error(host, other, port, "kubernetes") for other in others]
        return "; ".join(errors) if all(errors) else ""

    control_plane.require_before_step(host, "the other API servers", "one that is ready", error)
