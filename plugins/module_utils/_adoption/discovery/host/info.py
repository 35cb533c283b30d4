# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module discovery_info: read a node and its cluster, whoever has set them up."""

from __future__ import annotations

import re

from ...._base.data import Params, Result, as_data
from ...._drain.drain import is_ready
from ...._kubeadm.host.documents import parse_yaml
from ...._kubeadm.host.kubectl import kubectl
from ...._kubeadm.host.listing import list_items
from ...._linux.host import Host
from ...._net.families import canonical_subnets, ip_version
from ..facts import ApiNode, ClusterFacts
from .node import read_host

_ROLE = "node-role.kubernetes.io/control-plane"


def work(host: Host, params: Params) -> Result:
    facts = read_host(host)
    if not (params["cluster"] and facts.api_address):
        return {"host": as_data(facts)}
    try:
        return {"host": as_data(facts), "cluster": as_data(read_cluster(host))}
    except OSError as error:
        return {"host": as_data(facts), "cluster_error": f"{error.filename}: {error.strerror}"}


def read_cluster(host: Host) -> ClusterFacts:
    """Return what the host's API server has, or raise OSError. Flags and variables can be secret, so they stay here."""

    def request(*args: str) -> str:
        return kubectl(host, *args, "--request-timeout=20s", timeout=60)

    def config_map(name: str, key: str) -> str:
        output = f'--output=go-template={{{{with .data}}}}{{{{or (index . "{key}") ""}}}}{{{{end}}}}'
        return request("get", "configmap", name, "--namespace=kube-system", "--ignore-not-found", output)

    nodes = tuple(map(_node, list_items(request, "nodes")))
    text = config_map("kubeadm-config", "ClusterConfiguration")
    if not text.strip():
        return ClusterFacts(nodes)
    config, proxy = parse_yaml(host, text), config_map("kube-proxy", "config.conf")
    networking, dns = config.get("networking") or {}, config.get("dns") or {}
    etcd = (config.get("etcd") or {}).get("local") or {}
    mode = re.search(r"""^mode: ["']?(\w+)""", proxy, re.MULTILINE)
    return ClusterFacts(
        nodes=nodes,
        name=config.get("clusterName", ""),
        version=config.get("kubernetesVersion", ""),
        endpoint=config.get("controlPlaneEndpoint") or "",
        pod_subnet=canonical_subnets(networking.get("podSubnet", "")),
        service_subnet=canonical_subnets(networking.get("serviceSubnet", "")),
        dns_domain=networking.get("dnsDomain", ""),
        image_repository=config.get("imageRepository", ""),
        dns_image_repository=dns.get("imageRepository", ""),
        dns_image_tag=dns.get("imageTag", ""),
        etcd_image_repository=etcd.get("imageRepository", ""),
        etcd_image_tag=etcd.get("imageTag", ""),
        certificates_dir=config.get("certificatesDir", ""),
        certificate_validity=config.get("certificateValidityPeriod", ""),
        encryption_algorithm=config.get("encryptionAlgorithm", ""),
        has_external_etcd="external" in (config.get("etcd") or {}),
        proxy_mode=proxy and (mode[1] if mode else "iptables"),
    )


def _node(node: Params) -> ApiNode:
    status, taints = node.get("status", {}), node.get("spec", {}).get("taints", ())
    addresses = [entry["address"] for entry in status.get("addresses", ()) if entry["type"] == "InternalIP"]
    return ApiNode(
        name=node["metadata"]["name"],
        address=next(iter(addresses), ""),
        other_address=next((text for text in addresses if ip_version(text) != ip_version(addresses[0])), ""),
        is_control_plane=_ROLE in node["metadata"].get("labels", {}),
        is_tainted=any(taint["key"] in (_ROLE, "node-role.kubernetes.io/master") for taint in taints),
        is_ready=is_ready(node),
        kubelet_version=status.get("nodeInfo", {}).get("kubeletVersion", ""),
        runtime=status.get("nodeInfo", {}).get("containerRuntimeVersion", ""),
    )
