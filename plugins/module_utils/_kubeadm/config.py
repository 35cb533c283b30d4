# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the kubeadm configuration.

All code uses kubeadm.k8s.io/v1beta4 (kubernetes/kubernetes cmd/kubeadm/app/apis/kubeadm/v1beta4, 1.31 to 1.37).
An older kubeadm has only v1beta3, so documents are converted where they come from a cluster, or go to kubeadm.
"""

from __future__ import annotations

import base64
import copy
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._base.minimums import NFTABLES_MODE, is_older
from .._base.urls import host_port
from .._net.families import comma_list
from .node_defaults import (
    KUBELET_TYPE,
    shared_kubelet_configuration,
    with_api_server_flags,
    with_controller_manager_flags,
)
from .paths import ETCD_CLIENT_DIR
from .versions import is_before

_SERVER = re.compile(r"""^( *server: )["']?([^\s"']+)["']?""", re.MULTILINE)

Config = Sequence[Mapping[str, Any]]

KUBEADM = "kubeadm.k8s.io/v1beta4"
FIRST_V1BETA4 = (1, 31)
_V1BETA3 = "kubeadm.k8s.io/v1beta3"
KUBE_PROXY = "kubeproxy.config.k8s.io/v1alpha1"

ETCD_FILES = {
    "caFile": f"{ETCD_CLIENT_DIR}/ca.crt",
    "certFile": f"{ETCD_CLIENT_DIR}/client.crt",
    "keyFile": f"{ETCD_CLIENT_DIR}/client.key",
}


def init_config(settings: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the documents for `kubeadm init`. Without `etcd_endpoints`, kubeadm runs a stacked etcd."""
    etcd_endpoints = list(settings["etcd_endpoints"])
    cluster = {
        "apiVersion": KUBEADM,
        "kind": "ClusterConfiguration",
        "clusterName": settings["cluster_name"],
        "kubernetesVersion": f"v{settings['version']}",
        "controlPlaneEndpoint": host_port(settings["endpoint"], settings["endpoint_port"]),
        "networking": {"podSubnet": settings["pod_subnet"], "serviceSubnet": settings["service_subnet"]},
        "etcd": {"external": {"endpoints": etcd_endpoints, **ETCD_FILES}} if etcd_endpoints else {"local": {}},
    }
    init = {
        "apiVersion": KUBEADM,
        "kind": "InitConfiguration",
        "localAPIEndpoint": _local_endpoint(settings),
        "nodeRegistration": _registration(settings),
        "timeouts": _timeouts(settings),
    }
    cluster = deep_merge(cluster, settings["cluster_configuration"])
    sans = [*settings["cert_sans"], *((cluster.get("apiServer") or {}).get("certSANs") or ())]
    cluster = deep_merge(cluster, {"apiServer": {"certSANs": list(dict.fromkeys(filter(None, sans)))}})
    proxy = {"mode": proxy_mode(settings["proxy_mode"], settings["kernel"]), **settings["kube_proxy_configuration"]}
    kubelet = shared_kubelet_configuration(settings["kubelet_configuration"])
    if settings.get("manages_defaults", True):
        cluster = with_api_server_flags(with_controller_manager_flags(cluster))
    else:  # A restore puts these documents on top of those in the backup.
        kubelet = dict(KUBELET_TYPE)
    return [init, cluster, kubelet, {"apiVersion": KUBE_PROXY, "kind": "KubeProxyConfiguration", **proxy}]


def join_config(settings: Mapping[str, Any], control_plane: bool) -> list[dict[str, Any]]:
    """Return the documents for `kubeadm join`, without the join credentials."""
    document: dict[str, Any] = {
        "apiVersion": KUBEADM,
        "kind": "JoinConfiguration",
        "discovery": {
            "bootstrapToken": {"apiServerEndpoint": host_port(settings["endpoint"], settings["endpoint_port"])}
        },
        "nodeRegistration": _registration(settings),
        "timeouts": _timeouts(settings),
    }
    if control_plane:
        document["controlPlane"] = {"localAPIEndpoint": _local_endpoint(settings)}
    return [document]


def as_v1beta4(cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Return a ClusterConfiguration in the current API. In v1beta3, the flags of a component are a mapping."""
    if cluster.get("apiVersion") != _V1BETA3:
        return dict(cluster)
    result = copy.deepcopy({**cluster, "apiVersion": KUBEADM})
    (result.get("apiServer") or {}).pop("timeoutForControlPlane", None)
    for section in _sections_with_flags(result):
        section["extraArgs"] = [{"name": name, "value": value} for name, value in section["extraArgs"].items()]
    return result


def for_kubeadm(config: Config) -> list[dict[str, Any]]:
    """Return the documents in the API of the kubeadm whose version the ClusterConfiguration among them names."""
    documents = [copy.deepcopy(as_v1beta4({"apiVersion": KUBEADM, **document})) for document in config]
    if any(is_before(str(document.get("kubernetesVersion")), FIRST_V1BETA4) for document in documents):
        for document in documents:
            document["apiVersion"] = document["apiVersion"].replace(KUBEADM, _V1BETA3)
            for section in _sections_with_flags(document):
                section["extraArgs"] = {flag["name"]: flag.get("value", "") for flag in section["extraArgs"]}
    return documents


def _sections_with_flags(cluster: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    components = (cluster.get(name) for name in ("apiServer", "controllerManager", "scheduler"))
    for section in (*components, (cluster.get("etcd") or {}).get("local")):
        if section and section.get("extraArgs") is not None:
            yield section


def external_etcd(config: Config) -> dict[str, Any]:
    """Return the section `etcd.external`, or an empty dictionary."""
    for document in config:
        external: dict[str, Any] = document.get("etcd", {}).get("external", {})
        if external:
            return external
    return {}


def with_secrets(config: Config, token: str, ca_cert_hash: str) -> list[dict[str, Any]]:
    """Return a copy of the configuration with the bootstrap token and, for a join, the CA certificate hash."""
    result: list[dict[str, Any]] = copy.deepcopy(list(map(dict, config)))
    for document in result:
        if document["kind"] == "JoinConfiguration":
            document["discovery"]["bootstrapToken"].update(token=token, caCertHashes=[ca_cert_hash])
        elif document["kind"] == "InitConfiguration":
            document["bootstrapTokens"] = [{"token": token, "ttl": "1m0s"}]
    return result


def with_discovery_file(config: Config, path: str) -> list[dict[str, Any]]:
    """Return the documents of a join that takes the CA and its credentials from a kubeconfig instead of a token."""
    return [{**document, "discovery": {"file": {"kubeConfigPath": path}}} for document in config]


def kubeconfig(cluster: str, server: str, user: str, ca: str, certificate: str, key: str) -> dict[str, Any]:
    """Return a kubeconfig that embeds the three texts in PEM, with the names that kubeadm would choose."""
    ca, certificate, key = (base64.b64encode(pem.encode()).decode() for pem in (ca, certificate, key))
    return {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{"name": cluster, "cluster": {"server": server, "certificate-authority-data": ca}}],
        "users": [{"name": user, "user": {"client-certificate-data": certificate, "client-key-data": key}}],
        "contexts": [{"name": f"{user}@{cluster}", "context": {"cluster": cluster, "user": user}}],
        "current-context": f"{user}@{cluster}",
    }


def proxy_mode(requested: str, kernel: str) -> str:
    """Return the requested mode of kube-proxy; by default nftables if the kernel supports it, otherwise iptables."""
    if requested:
        return requested
    return "iptables" if is_older(kernel, NFTABLES_MODE["Linux"]) else "nftables"


def deep_merge(document: Mapping[str, Any], overrides: Mapping[str, Any]) -> dict[str, Any]:
    """Return the document with the overrides. Mappings are merged at every depth; other values are replaced."""
    result = dict(document)
    for key, value in overrides.items():
        current = result.get(key)
        nested = isinstance(current, Mapping) and isinstance(value, Mapping)
        result[key] = deep_merge(current, value) if nested else value  # type: ignore[arg-type]
    return result


def _local_endpoint(settings: Mapping[str, Any]) -> dict[str, Any]:
    return {"advertiseAddress": settings["address"], "bindPort": settings["api_port"]}


def _registration(settings: Mapping[str, Any]) -> dict[str, Any]:
    node_ip = comma_list(filter(None, (settings["address"], settings.get("second_address"))))
    registration: dict[str, Any] = {
        "name": settings["name"],
        "criSocket": settings["cri_socket"],
        "imagePullPolicy": "IfNotPresent",
        "kubeletExtraArgs": [{"name": "node-ip", "value": node_ip}],
    }
    return {**registration, "taints": []} if settings["schedulable"] else registration


def _timeouts(settings: Mapping[str, Any]) -> dict[str, str]:
    """Replace kubeadm's timeouts of several minutes, so that a failure is diagnosed sooner."""
    phases = ("controlPlaneComponentHealthCheck", "kubeletHealthCheck", "tlsBootstrap", "discovery")
    return dict.fromkeys(phases, f"{settings['timeout']}s")


def server_of(kubeconfig: str) -> str:
    """Return the URL in the text of a kubeconfig that kubeadm wrote, or "" if it has none."""
    match = _SERVER.search(kubeconfig)
    return match[2] if match else ""


def with_server(kubeconfig: str, server: str) -> str:
    """Return the text of a kubeconfig with another URL."""
    return _SERVER.sub(lambda match: match[1] + server, kubeconfig)
