# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test whether a node reaches Services."""

from __future__ import annotations

import re

from ..._kubeadm.host.node_ip import is_lost
from ..._kubeadm.host.pods import proxy_config, proxy_error
from ..._kubeadm.paths import CA_CERT, KUBELET_CONF
from ..._linux.host import Host
from ..._net.families import Subnet, parse_subnets
from ..._net.host.endpoint import has_route
from ..._net.host.https import HttpClient, tls_context

_ATTEMPTS = 4  # A dead API server remains an endpoint for some seconds.
_TABLE_FAMILIES = {4: "ip", 6: "ip6"}
_ELEMENTS = re.compile(r"elements = \{([^}]*)\}")
_NFTABLES_MODE = re.compile(r"""^mode: ["']?nftables""", re.MULTILINE)
_NODE_PORT_SUBNETS = re.compile(r"^nodePortAddresses:[\s\[\"'-]*[0-9a-fA-F.:]+/", re.MULTILINE)


def service_error(host: Host, service_subnet: str) -> str:
    """Return why a node cannot connect to the Service kubernetes, which has the first subnet's first address, or ""."""
    if not (service_subnet and host.exists(KUBELET_CONF)):
        return ""
    address, errors = str(parse_subnets(service_subnet)[0][1]), list[OSError]()
    while len(errors) < _ATTEMPTS:
        try:
            # Without the rules, the connection can leave the cluster, where a transparent proxy may accept it.
            HttpClient(address, 443, tls_context(host.path(CA_CERT))).request("/version", timeout=2)
        except OSError as error:  # noqa: PERF203
            errors.append(error)
        else:
            return ""
    return f"{address}: {errors[-1].strerror or errors[-1]}"


def second_family_error(host: Host, service_subnet: str) -> str:
    """Return what a dual-stack node lacks for the Services of the second family, or "".

    No Service of Kubernetes itself has an address of that family, so this reads the kernel, and connects to nothing.
    """
    for subnet in parse_subnets(service_subnet)[1:]:
        if host.exists(KUBELET_CONF):
            if error := _flushed_rules(host, subnet):
                return f"{error}; read the log of its pod, and delete the pod"
            if not has_route(str(subnet[1])):  # The kernel needs one before the rules of kube-proxy see a packet.
                return f"the host has no route to {subnet}; add one, or a default route of IPv{subnet.version}"
    return ""


def stale_node_port_addresses(host: Host, service_subnet: str) -> list[str]:
    """Return the addresses on which kube-proxy accepts NodePorts, for each family in which the host has none of them.

    In the mode nftables, it keeps the addresses that the Node had at its start; 1.34 only logs "NodeIPs changed".
    With subnets in `nodePortAddresses`, it looks the addresses up again, and one can be a VIP that has moved.
    """
    stale: list[str] = []
    for subnet in parse_subnets(service_subnet):
        if not _lost_node_port_addresses(host, subnet):
            continue
        config = proxy_config(host)
        if _NFTABLES_MODE.search(config) and not _NODE_PORT_SUBNETS.search(config) and not proxy_error(host):
            stale += _lost_node_port_addresses(host, subnet)  # The first result can be that of its predecessor.
    return stale


def _lost_node_port_addresses(host: Host, subnet: Subnet) -> list[str]:
    family = _TABLE_FAMILIES[subnet.version]
    result = host.run(["nft", "list", "set", family, "kube-proxy", "nodeport-ips"], timeout=10)
    elements = _ELEMENTS.search(result.stdout)
    addresses = elements[1].replace(",", " ").split() if elements else []
    return addresses if all(map(is_lost, addresses)) else []


def _flushed_rules(host: Host, subnet: Subnet) -> str:
    """In the mode nftables, this chain leads to all Services (pkg/proxy/nftables, 1.37). Other modes lack the table."""
    family = _TABLE_FAMILIES[subnet.version]
    result = host.run(["nft", "list", "chain", family, "kube-proxy", "services"], timeout=10)
    is_empty = not result.rc and "vmap" not in result.stdout
    return f"the table {family} kube-proxy has lost its rules" if is_empty else ""
