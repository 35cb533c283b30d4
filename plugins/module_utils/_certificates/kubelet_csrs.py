# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which CertificateSigningRequests (CSRs) for the serving certificates of kubelets may be approved.

Kubernetes approves none of them: a node reports its own addresses, so it could request those of the API endpoint.
The signer checks the usages and the organization (kubernetes/kubernetes pkg/apis/certificates/helpers.go, 1.37).
"""

from __future__ import annotations

import base64
import ipaddress
import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from .._base.x509 import requested_names
from .._net.families import Subnet, canonical_address, reported_address

Object = Mapping[str, Any]

CONFIG_MAP = "quorum-kube-nodes"
"""In kube-system. It has the names and addresses of each node, for the timers, which have no inventory."""
SIGNER = "kubernetes.io/kubelet-serving"
_USER_PREFIX = "system:node:"
_MAX_PER_NODE = 8
_NAME = re.compile("[a-z0-9][a-z0-9.-]{0,252}")  # The API server accepts nearly any name, also one with "?".


def allowed_names(hosts: Iterable[Object]) -> dict[str, str]:
    """Return the data of the ConfigMap for hosts of the topology."""
    allowed = {}
    for host in hosts:
        names = [host["node_name"], host["address"], *host.get("addresses", ()), *host.get("sans", ())]
        allowed[host["node_name"]] = " ".join(dict.fromkeys(map(canonical_address, names)))
    return allowed


def second_addresses(
    nodes: Sequence[Object],
    version: int,
    recorded: Mapping[str, str],
    reserved: Iterable[str],
    subnets: Sequence[Subnet],
) -> dict[str, str]:
    """Return the address that each Node may have in the second family, for those without one in the inventory.

    A node reports that address itself. So it must be none of `reserved`, and in none of `subnets`. If several Nodes
    report it, only the one that has it in `recorded`, the data of the ConfigMap, keeps it.
    """
    taken = set(map(canonical_address, reserved))
    reporters = Counter(address for node in nodes for address in set(_reported(node, version)))
    found = {}
    for node in nodes:
        name = node["metadata"]["name"]
        for address in _reported(node, version)[:1]:
            is_own = reporters[address] == 1 or address in recorded.get(name, "").split()
            is_virtual = any(ipaddress.ip_address(address) in subnet for subnet in subnets)
            if is_own and not is_virtual and address not in taken:
                found[name] = address
    return found


def _reported(node: Object, version: int) -> list[str]:
    entries = node.get("status", {}).get("addresses") or ()
    addresses = (reported_address(entry["address"], version) for entry in entries if entry["type"] == "InternalIP")
    return list(filter(None, addresses))


def is_pending(csr: Object) -> bool:
    """Return whether a CSR for a serving certificate is neither approved nor denied."""
    return csr["spec"]["signerName"] == SIGNER and not csr.get("status", {}).get("conditions")


def newest_pending(csrs: Iterable[Object]) -> list[Object]:
    """Return the pending CSRs, but only a few of each node, so that a flood from one does not delay the others."""
    by_node: dict[str, list[Object]] = {}
    for csr in sorted(filter(is_pending, csrs), key=lambda csr: csr["metadata"]["creationTimestamp"], reverse=True):
        by_node.setdefault(node_name(csr), []).append(csr)
    return [csr for requests in by_node.values() for csr in requests[:_MAX_PER_NODE]]


def node_name(csr: Object) -> str:
    """Return the node that has sent a CSR, or "" for another user. The API server sets this field."""
    user: str = csr["spec"].get("username", "")
    return user.removeprefix(_USER_PREFIX) if user.startswith(_USER_PREFIX) else ""


def rejection(csr: Object, allowed: Mapping[str, str]) -> str:
    """Return why a CSR must not be approved, or ""."""
    user, node = csr["spec"].get("username"), node_name(csr)
    if node not in allowed:
        return f"{user} is not a node of the inventory"
    try:
        common_names, sans = requested_names(base64.b64decode(csr["spec"]["request"]).decode("ascii"))
    except ValueError:
        return f"{node} has sent a malformed request"
    if common_names != [user] or not sans or not _NAME.fullmatch(csr["metadata"]["name"]):
        return f"{node} requests a certificate that is not a kubelet's"
    if unknown := [name for name in sans if name not in allowed[node].split()]:
        return f"{node} requests {', '.join(map(repr, unknown))}, which the inventory does not list for it"
    return ""
