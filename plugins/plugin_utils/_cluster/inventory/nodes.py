# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The labels, annotations and taints that the inventory declares for each node."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._kube.api.versions import default_feature_gates
from ....module_utils._kube.nodes.declarations import EMPTY_DECLARATION, AbsentTaint, DeclarationParser, NodeDeclaration
from ....module_utils._kube.scheduling.cluster.node import CONTROL_PLANE_KEYS
from .addresses import parse_address
from .findings import PreflightFinding, invalid_value
from .hostvars import Inventory, InventoryHost, read_inventory, runs_pods
from .variables.definitions import VARIABLES, parse_variable

_NODE_VARIABLES = [name for name in VARIABLES if name.startswith(("kube_control_plane_", "kube_node_"))]


class InventoryNode(NamedTuple):
    """A host that is or will be a node."""

    host: InventoryHost
    name: str
    addresses: tuple[str, ...]
    is_control_plane: bool
    is_schedulable: bool
    declared: NodeDeclaration
    settings: Mapping[str, Any]


def parse_nodes(inventory: Inventory) -> list[InventoryNode]:
    """Return the hosts of kube_control_plane and kube_node, or raise InputError with all invalid node variables."""
    parser = DeclarationParser(default_feature_gates())
    findings: list[PreflightFinding] = []
    hosts = [host for host in inventory.hosts if {"kube_control_plane", "kube_node"} & set(host.groups)]
    # The inventory need not have all nodes of a cluster that another tool has created.
    is_alone = len(hosts) == 1 and hosts[0].variables.get("kube_bootstrap") != "none"
    nodes = [_parse_node(parser, host, findings, is_alone=is_alone) for host in hosts]
    if errors := inventory.redact(findings):
        raise InputError([Problem(f"{error.host}: {error.variable}", error.found, error.expected) for error in errors])
    return nodes


def _parse_node(
    parser: DeclarationParser, host: InventoryHost, findings: list[PreflightFinding], *, is_alone: bool
) -> InventoryNode:
    variables = {name: value for name, value in host.variables.items() if value is not None}
    settings = {name: parse_variable(host.name, variables, name, findings) for name in _NODE_VARIABLES}
    is_control_plane = "kube_control_plane" in host.groups
    is_schedulable = runs_pods(host.groups, settings["kube_control_plane_schedulable"], is_alone=is_alone)
    declared = parse_declaration(parser, host.name, settings, findings)
    if is_control_plane and is_schedulable:
        declared_keys = {taint.key for taint in declared.taints}
        absent = tuple(AbsentTaint(key, "") for key in CONTROL_PLANE_KEYS if key not in declared_keys)
        declared = declared._replace(absent_taints=absent)
    ssh_address = parse_address(variables.get("ansible_host"))
    addresses = tuple(str(address) for address in settings["kube_node_ip"] or [ssh_address] if address)
    name = settings["kube_node_name"] or host.name
    return InventoryNode(host, name, addresses, is_control_plane, is_schedulable, declared, settings)


def parse_declaration(
    parser: DeclarationParser, host: str, settings: Mapping[str, Any], findings: list[PreflightFinding]
) -> NodeDeclaration:
    """Return a host's labels, annotations and taints. Add a finding for each that the API server would reject."""
    values: dict[str, Any] = {}
    for field, parse in {"labels": parser.labels, "annotations": parser.annotations, "taints": parser.taints}.items():
        variable = f"kube_node_{field}"
        parser.problems.clear()
        values[field] = parse(settings[variable], variable)
        for problem in parser.problems:
            path = problem.place.removeprefix(variable).lstrip(".")
            found = f"{path}: {problem.found}" if path else problem.found
            findings.append(invalid_value(host, variable, found, problem.expected, check="node-labels"))
    return EMPTY_DECLARATION._replace(**values)


def declared_nodes(
    hostvars: Mapping[str, Any], groups: Mapping[str, Iterable[str]], hosts: Collection[str] | None = None
) -> list[dict[str, Any]]:
    """Return the option `nodes` of the module node_labels for the given hosts, by default for all."""
    return [
        {
            "name": node.name,
            "address": next(iter(node.addresses), ""),
            "labels": dict(node.declared.labels),
            "annotations": dict(node.declared.annotations),
            "taints": [taint._asdict() for taint in node.declared.taints],
            "absent_taints": [taint._asdict() for taint in node.declared.absent_taints],
        }
        for node in parse_nodes(read_inventory(hostvars, groups))
        if hosts is None or node.host.name in hosts
    ]
