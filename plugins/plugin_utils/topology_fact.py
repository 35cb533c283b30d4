# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory as one mapping for playbooks and templates."""

from __future__ import annotations

import os
from collections.abc import Collection, Container, Iterable, Mapping
from typing import Any

from ..module_utils._kube.api.errors import InputError, Problem
from ..module_utils._net.urls import url
from .inventory.findings import ERROR
from .inventory.hostvars import read
from .inventory.topology import API_PORT, ClusterHost, Topology
from .preflight import judge_inventory
from .preflight.role_options import role_options


def topology(
    hostvars: Mapping[str, Any], groups: Mapping[str, Iterable[str]], roles: Collection[str] = ()
) -> dict[str, Any]:
    """The site and its hosts, from inventory variables alone: the same under --limit, and with hosts that are down.

    Raises:
        InputError: With every mistake of the inventory and of these roles' variables, as preflight's table names them.
    """
    options = (name for name, option in role_options().items() if option.role in roles) if roles else ()
    site, findings = judge_inventory(read(hostvars, groups, more=options))
    problems = [
        Problem(f"{finding.host}: {finding.variable}", finding.found, f"{finding.expected}; {finding.mend}")
        for finding in findings
        if finding.severity == ERROR
    ]
    if problems:
        raise InputError(problems)
    return as_mapping(site)


def as_mapping(site: Topology) -> dict[str, Any]:
    """The site in plain values; the order of the hosts is the inventory's."""
    settings = site.settings
    return {
        "cluster_name": settings["kube_cluster_name"],
        "domain": settings["kube_domain"],
        "mode": settings["kube_ha_mode"],
        "address": str(settings["kube_ha_address"]),
        "address_only": settings["kube_ha_address_only"],
        "name": settings["kube_ha_name"],
        "port": site.port,
        "url": url("https", str(settings["kube_ha_address"]), site.port),
        "api_port": API_PORT,
        "vrid": site.vrid,
        "bootstrap": settings["kube_bootstrap"],
        "etcd_mode": site.etcd_mode,
        "etcd_endpoints": site.etcd_endpoints,
        "kubeconfig": site.kubeconfig,
        "version": settings["kube_version"],
        "pod_subnet": str(settings["kube_pod_subnet"]),
        "service_subnet": str(settings["kube_service_subnet"]),
        "network": settings["kube_network"],
        "network_manifests": [os.path.abspath(os.path.expanduser(path)) for path in settings["kube_network_manifests"]],
        "external_lb_method": settings["kube_external_lb_method"],
        "hosts": [_host(site, member) for member in site.members],
        "api_servers": _places(site, site.control_plane),
        "balancers": _places(site, site.load_balancers),
        "control_plane": list(site.control_plane),
        "load_balancers": list(site.load_balancers),
        "etcd": list(site.etcd),
        "nodes": list(site.nodes),
    }


def _places(site: Topology, names: Container[str]) -> list[dict[str, str]]:
    """Name and address of these hosts, as the roles' variables take them."""
    return [{"name": one.name, "address": str(one.addresses[0])} for one in site.members if one.name in names]


def _host(site: Topology, member: ClusterHost) -> dict[str, Any]:
    return {
        "name": member.name,
        "short_name": member.name.split(".")[0],
        "node_name": member.settings["kube_node_name"] or member.name,
        "fqdn": site.fqdn(member.name),
        "address": str(member.addresses[0]),
        "addresses": [str(address) for address in member.addresses],
        "ssh_address": member.ssh_address,
        "ssh_port": member.ssh_port,
        "groups": list(member.groups),
    }
