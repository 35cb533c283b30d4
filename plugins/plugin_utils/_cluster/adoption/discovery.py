# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse what the hosts have reported, and find the host of each Node.

The Nodes come from control plane nodes that the user has named. A host counts as a Node only if it has that Node's
name and the cluster's CA, so an address that a worker has written into its Node proves nothing.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from ipaddress import ip_address
from typing import Any, NamedTuple, TypeVar

from ....module_utils._adoption.discovery.facts import ApiNode, ClusterFacts, HostFacts
from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.log_text import excerpt
from ....module_utils._net.families import Subnet, ip_version, parse_subnets, reported_address
from ..inventory.addresses import parse_address, unroutable_reason
from ..inventory.hostnames import hostname_error, suggest_hostname
from ..inventory.topology import API_PORT

Facts = TypeVar("Facts", HostFacts, ApiNode, ClusterFacts)
_MAX_TEXT = 400


class Target(NamedTuple):
    """A host of the run, with its connection variables. Without `facts`, `error` says why."""

    name: str
    connection: Mapping[str, Any]
    facts: HostFacts | None
    error: str = ""

    @property
    def ssh_address(self) -> str:
        return str(self.connection.get("ansible_host", self.name))


class Member(NamedTuple):
    """A Node with its host."""

    node: ApiNode
    target: Target
    facts: HostFacts

    @property
    def name(self) -> str:
        """Its name in a new inventory: that of the user, unless that is an address."""
        return host_name(self.node) if hostname_error(self.target.name) else self.target.name


class Discovery(NamedTuple):
    """`source` has read the API. Without a `cluster`, it is the host that should have, and `error` says why not."""

    targets: tuple[Target, ...]
    source: Target
    cluster: ClusterFacts | None
    error: str = ""

    @property
    def nodes(self) -> list[ApiNode]:
        """The Nodes, with the control plane first."""
        return sorted(self.cluster.nodes if self.cluster else (), key=lambda node: not node.is_control_plane)

    @property
    def ca_cert_hash(self) -> str:
        return self.source.facts.ca_cert_hash if self.source.facts else ""

    @property
    def endpoint(self) -> tuple[str, int]:
        """The name or address, and the port, of the API. `controlPlaneEndpoint` can be missing, or lack the port."""
        text = self.cluster.endpoint if self.cluster else ""
        if not text:
            claims = self.claims()[self.nodes[0].name]
            text = self.addresses(claims[0])[0] if claims else self.nodes[0].address
        return _split_endpoint(text)

    @property
    def versions(self) -> list[int]:
        """The IP versions of the cluster, the primary one first."""
        return list(map(ip_version, self.cluster.service_subnet.split(","))) if self.cluster else []

    def addresses(self, member: Member) -> list[str]:
        """Return the entries of a node's `kube_node_ip`. With dual stack, one is missing unless it is clear."""
        others = self.other_addresses(member)
        addresses = [member.node.address, *others] if len(others) == 1 else [member.node.address]
        return sorted(addresses, key=lambda text: [ip_version(text)] != self.versions[:1])

    def other_addresses(self, member: Member) -> list[str]:
        """Return the addresses that a node of a dual-stack cluster can have beside the first InternalIP of its Node.

        Unless `--node-ip` has two addresses, the Node has one, by default of IPv4 (pkg/kubelet/nodestatus, 1.34).
        """
        if not self.cluster or len(self.versions) < 2:
            return []
        node, facts = member.node, member.facts
        version = 6 if ip_version(node.address) == 4 else 4
        for text in (node.other_address, facts.api_address):
            if address := reported_address(text, version):
                return [address]
        # A tunnel of the pod network has an address of the pods, and kube-vip adds that of the endpoint.
        virtual = [*_subnets(self.cluster.pod_subnet), *_subnets(self.cluster.service_subnet)]
        endpoint, found = reported_address(_split_endpoint(self.cluster.endpoint)[0], version), []
        for pair in facts.address_pairs:
            own, _comma, other = pair.partition(",")
            address = reported_address(other, version)
            if own != node.address or address in ("", endpoint):
                continue
            if not any(ip_address(address) in subnet for subnet in virtual):
                found.append(address)
        return found

    def claims(self) -> dict[str, list[Member]]:
        """Return the hosts that claim to be each Node."""
        nodes = {node.name: node for node in self.nodes}
        claims: dict[str, list[Member]] = {name: [] for name in nodes}
        for target in self.targets:
            facts = target.facts
            if facts and facts.node_name in nodes and facts.ca_cert_hash == self.ca_cert_hash:
                claims[facts.node_name].append(Member(nodes[facts.node_name], target, facts))
        return claims

    def members(self) -> list[Member]:
        """Return the Nodes that have exactly one host."""
        return [claims[0] for claims in self.claims().values() if len(claims) == 1]

    def expected_at(self, node: ApiNode) -> Target | None:
        """Return the host of the run that has the name or the address of a Node."""
        fitting = (host for host in self.targets if host.name == host_name(node) or host.ssh_address == node.address)
        return next(fitting, None)

    def missing_hosts(self) -> dict[str, dict[str, Any]]:
        """Return the connection variables of the Nodes that the run has no host for: those of the source."""
        own = ("ansible_connection", "ansible_python_interpreter")
        shared = {name: value for name, value in self.source.connection.items() if name not in own}
        hosts, claims = {}, self.claims()
        for node in self.nodes:
            if not claims[node.name] and not self.expected_at(node) and not address_error(node.address):
                hosts[host_name(node)] = {**shared, "ansible_host": node.address}
        return hosts


def _subnets(text: str) -> tuple[Subnet, ...]:
    """Return none for an invalid text, which the check of the inventory reports."""
    try:
        return parse_subnets(text)
    except ValueError:
        return ()


def _split_endpoint(text: str) -> tuple[str, int]:
    match = re.fullmatch(r"(\[.*\]|[^:]*):([0-9]{1,5})", text)
    return (match[1].strip("[]"), int(match[2])) if match else (text.strip("[]"), API_PORT)


def host_name(node: ApiNode) -> str:
    """Return a name for the host of a Node that is valid in an inventory."""
    return node.name if not hostname_error(node.name) else suggest_hostname(node.name) or "node"


def address_error(text: str) -> str:
    """Return why the controller must not connect to the InternalIP of a Node, or ""."""
    address = parse_address(text)
    return "not an IP address" if address is None else unroutable_reason(address)


def parse_discovery(results: Mapping[str, Any], connections: Mapping[str, Mapping[str, Any]]) -> Discovery:
    """Return the discovery from the result of discovery_info on each host. Raise InputError if they disagree."""
    if not results:
        expected = "a control plane node, such as -i 192.0.2.1, with the comma"
        raise InputError([Problem("the inventory", "no host", expected)])
    targets = tuple(_target(name, result, connections[name]) for name, result in results.items())
    views = []
    for target in targets:
        if target.facts and isinstance(data := results[target.name].get("cluster"), Mapping):
            entries = data.get("nodes")
            if not isinstance(entries, list):
                entries = []
            nodes = tuple(_typed(ApiNode, entry) for entry in entries)
            views.append(Discovery(targets, target, _typed(ClusterFacts, data)._replace(nodes=nodes)))
    if not views:
        source = max(targets, key=lambda target: (bool(target.facts and target.facts.api_address), bool(target.facts)))
        return Discovery(targets, source, None, _text(results[source.name].get("cluster_error")))
    if others := [view.source.name for view in views if _essentials(view) != _essentials(views[0])]:
        found = f"another cluster than {views[0].source.name}, or other nodes or settings"
        raise InputError([Problem(name, found, "the hosts of one cluster") for name in others])
    return views[0]


def _essentials(view: Discovery) -> tuple[Any, ...]:
    """Return what all control plane nodes must report alike. Otherwise a worker could pose as the first one."""
    nodes = [node._replace(is_ready=True) for node in view.nodes]
    return view.ca_cert_hash, nodes, view.cluster and view.cluster._replace(nodes=())


def _target(name: str, result: Mapping[str, Any], connection: Mapping[str, Any]) -> Target:
    if isinstance(result.get("host"), Mapping):
        return Target(name, connection, _typed(HostFacts, result["host"]))
    lines = str(result.get("msg") or "--limit excludes it").strip().splitlines()
    # A banner comes before the error of ssh.
    error = lines[-1].rpartition("via ssh: ")[2] if result.get("unreachable") else " ".join(lines)
    return Target(name, connection, None, _text(error))


def _typed(kind: type[Facts], data: Any) -> Facts:
    """Return the fields that have the type of their default, with each text as one short line."""
    given = data if isinstance(data, Mapping) else {}
    fields: dict[str, Any] = {}
    for name, default in kind._field_defaults.items():
        value = given.get(name)
        if isinstance(default, tuple):
            fields[name] = tuple(map(_text, value)) if isinstance(value, list) else ()
        elif isinstance(default, str):
            fields[name] = _text(value)
        elif isinstance(value, type(default)):
            fields[name] = value
    return kind(**fields)


def _text(value: Any) -> str:
    return excerpt(re.sub(r"\s+", " ", value).strip(), _MAX_TEXT) if isinstance(value, str) else ""
