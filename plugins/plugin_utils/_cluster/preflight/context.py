# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The input and output types of the checks."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from ipaddress import ip_address
from typing import Any, NamedTuple

from ..identity import parse_identity
from ..inventory.addresses import parse_address
from ..inventory.findings import PreflightFinding
from ..inventory.topology import ClusterHost, Topology

Findings = Iterator[PreflightFinding]
HostInfo = Mapping[str, Any]
"""The result of the module host_info."""

HARMLESS_CHECKS = ("even-members", "local-names", "network-policy", "spelling", "unknown-variable", "vrrp-heard")
"""The checks whose errors no later task repeats. The others can be ignored only in case they are wrong."""


class PreflightContext(NamedTuple):
    """The topology, and the result of host_info for each host of the run."""

    topology: Topology
    host_info: Mapping[str, HostInfo]

    def inspected_hosts(self, only: Container[str] | None = None) -> Iterator[tuple[ClusterHost, HostInfo]]:
        """Yield the hosts on which host_info succeeded, in inventory order."""
        for host in self.topology.hosts:
            info = self.host_info.get(host.name, {})
            if "interfaces" in info and (only is None or host.name in only):
                yield host, info

    def managing(self, part: str, only: Container[str] | None = None) -> Iterator[tuple[ClusterHost, HostInfo]]:
        """Yield the inspected hosts on which a part of `kube_unmanaged` is managed."""
        return (pair for pair in self.inspected_hosts(only) if part not in self.topology.unmanaged(pair[0]))

    def second_addresses(self) -> dict[str, Any]:
        """Return the known address of each node in the second family: from the inventory, or else from the host."""
        found, nodes = {}, set(self.topology.kubeadm_nodes)
        if len(self.topology.pod_subnets) < 2:
            return {}
        for host in self.topology.hosts:
            reported = self.host_info.get(host.name, {}).get("roles", {}).get("kubeadm", {}).get("second_address")
            address = host.addresses[1] if len(host.addresses) > 1 else parse_address(reported)
            if host.name in nodes and address and address.version == self.topology.pod_subnets[1].version:
                found[host.name] = ip_address(str(address))
        return found


def assigned_addresses(info: HostInfo) -> set[str]:
    """Return the addresses on all interfaces of a host."""
    return {entry["address"] for interface in info["interfaces"] for entry in interface["addresses"]}


def is_adopted(info: HostInfo) -> bool:
    """Return whether another tool has set up the node. It already runs with what kubeadm checks for a new one."""
    return parse_identity(info.get("identity")).adopted
