# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the address that a node has in the second family of a dual-stack cluster.

Without a cloud provider, a kubelet reports both families only if `--node-ip` names both addresses
(kubernetes/kubernetes pkg/kubelet/nodestatus/setters.go, 1.34).
"""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any

from .._base.errors import InputError, Problem
from .families import Subnet

Interface = Mapping[str, Any]

# Other hosts cannot reach the addresses of these bridges and dummy devices.
_LOCAL_DEVICES = ("br-", "cilium_", "cni", "docker", "kube-", "lxcbr", "lxdbr", "nodelocaldns", "podman", "virbr")


def usable_addresses(
    interfaces: Sequence[Interface], version: int, beside: str, excluded: Collection[Subnet] = ()
) -> list[str]:
    """Return the addresses of a family that a node can keep; only those on the interface of `beside` if it has any."""
    found = []
    for interface in interfaces:
        usable = list(_usable(interface, version, excluded))
        if usable and beside in _addresses([interface]):
            return usable
        if interface["up"] and not interface["name"].startswith(_LOCAL_DEVICES):
            found += usable
    return list(dict.fromkeys(found))


def choose_second(
    interfaces: Sequence[Interface], version: int, primary: str, current: str, excluded: Collection[Subnet]
) -> str:
    """Return `current`, which the kubelet has, or else the only usable address. Raise InputError if neither exists."""
    if current in _addresses(interfaces) and ipaddress.ip_address(current).version == version:
        return current
    usable = usable_addresses(interfaces, version, primary, excluded)
    if len(usable) == 1:
        return usable[0]
    if usable:
        found = f"several IPv{version} addresses: {', '.join(usable)}"
        expected = f"one for the node; choose it, as in kube_node_ip: {primary},{usable[0]}"
    else:
        found = f"no usable IPv{version} address"
        expected = (
            "one for dual stack; add one that is not link-local, temporary, deprecated or in a subnet of the cluster"
        )
    raise InputError([Problem("kube_node_ip", found, expected)])


def _addresses(interfaces: Iterable[Interface]) -> list[str]:
    return [entry["address"] for interface in interfaces for entry in interface["addresses"]]


def _usable(interface: Interface, version: int, excluded: Collection[Subnet]) -> Iterator[str]:
    for entry in interface["addresses"]:
        address = ipaddress.ip_address(entry["address"])
        if address.version != version or address.is_loopback or address.is_link_local:
            continue
        is_temporary = version == 6 and entry["secondary"]
        if entry["preferred"] and not is_temporary and not any(address in subnet for subnet in excluded):
            yield str(address)
