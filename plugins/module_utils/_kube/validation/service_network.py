# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the validation of a Service knows about the cluster: its IP families, and the Service that is updated."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Callable, NamedTuple

from ..api.objects import Object, field_at, items, text
from .formats import parse_cidr

DEFAULT_SERVICE_CIDR = "kubernetes"


class ServiceNetwork(NamedTuple):
    """`families` is empty if they are unknown. `stored` returns the Service that a manifest updates, or nothing."""

    families: frozenset[str] = frozenset()
    stored: Callable[[Object], Object] = lambda _manifest: {}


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


def families_of_cluster(service_cidrs: Iterable[Object]) -> frozenset[str]:
    """Return the IP families in the default ServiceCIDR, or none without it.

    kube-apiserver creates it from `--service-cluster-ip-range`, and has an allocator only for the families of that
    flag (`pkg/registry/core/rest/storage_core.go`). So another ServiceCIDR adds addresses, but never a family.
    """
    for service_cidr in service_cidrs:
        if field_at(service_cidr, "metadata.name") == DEFAULT_SERVICE_CIDR:
            return families_of_subnets(map(text, items(field_at(service_cidr, "spec.cidrs"))))
    return frozenset()
