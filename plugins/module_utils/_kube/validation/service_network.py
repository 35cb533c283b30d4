# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the validation of a Service knows about the cluster: its families and ranges, and the stored Service."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from ipaddress import IPv4Network, IPv6Network
from typing import Callable, NamedTuple, Optional, Union

from ..api.objects import Object, field_at, items, text
from .formats import parse_cidr, parse_ip

DEFAULT_SERVICE_CIDR = "kubernetes"


class ServiceNetwork(NamedTuple):
    """What is unknown is empty, or None. `stored` returns the Service that a manifest updates, or nothing."""

    families: frozenset[str] = frozenset()
    stored: Callable[[Object], Object] = lambda _manifest: {}
    subnets: Sequence[Union[IPv4Network, IPv6Network]] = ()
    node_ports: Callable[[], Optional[range]] = lambda: None

    def can_allocate(self, address: str) -> bool:
        """Return whether a subnet has the address. Its first one is reserved, and in IPv4 also its last one."""
        parsed = parse_ip(address)
        for subnet in self.subnets:
            reserved = (subnet[0], subnet[-1]) if subnet.version == 4 else (subnet[0],)
            if parsed and parsed in subnet and parsed not in reserved:
                return True
        return False


UNKNOWN_NETWORK = ServiceNetwork()


def families_of_subnets(subnets: Iterable[str]) -> frozenset[str]:
    """Return the IP families of some subnets, or none if a subnet is invalid or repeats a family."""
    families: set[str] = set()
    for subnet in subnets:
        network = parse_cidr(subnet.strip())
        if network is None or f"IPv{network.version}" in families:
            return frozenset()
        families.add(f"IPv{network.version}")
    return frozenset(families)


def subnets_of(service_cidrs: Iterable[Object]) -> list[Union[IPv4Network, IPv6Network]]:
    """Return the valid subnets of the ServiceCIDRs."""
    cidrs = (text(cidr) for each in service_cidrs for cidr in items(field_at(each, "spec.cidrs")))
    return list(filter(None, map(parse_cidr, cidrs)))


def families_of_cluster(service_cidrs: Iterable[Object]) -> frozenset[str]:
    """Return the IP families in the default ServiceCIDR, or none without it.

    kube-apiserver creates it from `--service-cluster-ip-range`, and has an allocator only for the families of that
    flag (`pkg/registry/core/rest/storage_core.go`). So another ServiceCIDR adds addresses, but never a family.
    """
    for service_cidr in service_cidrs:
        if field_at(service_cidr, "metadata.name") == DEFAULT_SERVICE_CIDR:
            return families_of_subnets(map(text, items(field_at(service_cidr, "spec.cidrs"))))
    return frozenset()
