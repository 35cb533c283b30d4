# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which hosts log in to each other."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Container, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._base.names import NAME_RULE, is_host_name, parse_address

DEFAULT_MESH = "from_control_plane"
MESHES = (DEFAULT_MESH, "from_first", "full", "pairs")

_CLUSTER_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]*\Z")


class Peer(NamedTuple):
    """A host of the mesh. If `port` is None, the port in its sshd configuration applies."""

    name: str
    aliases: tuple[str, ...]
    addresses: tuple[str, ...]
    port: Optional[int]
    control_plane: bool = False

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys((self.name, *self.aliases)))


class Trust(NamedTuple):
    """The mesh as seen from `hostname`: `sources` log in to this host, and it logs in to `targets`."""

    cluster: str
    hosts: tuple[Peer, ...]
    hostname: str
    sources: tuple[Peer, ...]
    targets: tuple[Peer, ...]

    def comment(self, name: str) -> str:
        """Return the comment that marks the key of a host as managed."""
        return f"quorum.kube/{self.cluster}/{name}"

    def source_addresses(self) -> dict[str, str]:
        """Return this host's first address of the same IP family, for each name and address of its targets."""
        local = next(peer for peer in self.hosts if peer.name == self.hostname)
        by_family = {":" in address: address for address in reversed(local.addresses)}
        destinations = {name: peer.addresses[0] for peer in self.targets for name in peer.names}
        destinations.update({address: address for peer in self.targets for address in peer.addresses})
        return {name: source for name, address in destinations.items() if (source := by_family.get(":" in address))}


def parse_trust(
    cluster: str, hosts: Sequence[Mapping[str, Any]], mesh: str, pairs: Sequence[Mapping[str, Any]], hostname: str
) -> Trust:
    """Return the mesh as seen from `hostname`. Raise InputError with all problems."""
    if not hosts:
        raise InputError([Problem("ssh_trust_hosts", "empty", f"{hostname} and all other hosts")])
    problems: list[Problem] = []
    if not _CLUSTER_NAME.match(cluster):
        expected = "a letter or digit, then letters, digits, '.', '_' or '-'"
        problems.append(Problem("ssh_trust_cluster_name", repr(cluster), expected))
    peers = tuple(_parse_peer(item, f"ssh_trust_hosts[{index}]", problems) for index, item in enumerate(hosts))
    counts = Counter(peer.name for peer in peers)
    duplicates = [name for name, count in counts.items() if count > 1]
    problems += [Problem("ssh_trust_hosts", f"{name!r} more than once", "each host once") for name in duplicates]
    if hostname not in counts:
        problems.append(Problem("ssh_trust_hostname", repr(hostname), "a name in ssh_trust_hosts"))
    control_plane = {peer.name for peer in peers if peer.control_plane}
    if mesh == "from_control_plane" and not control_plane:
        expected = "at least one, or another ssh_trust_mesh"
        problems.append(Problem("ssh_trust_hosts", "no host with control_plane: true", expected))
    if mesh == "pairs":
        problems += [
            Problem(f"ssh_trust_pairs[{index}].{end}", repr(pair[end]), "a name in ssh_trust_hosts")
            for index, pair in enumerate(pairs)
            for end in ("source", "target")
            if pair[end] not in counts
        ]
    if problems:
        raise InputError(problems)
    logs_in = login_rule(mesh, pairs, peers[0].name, control_plane)
    others = [peer for peer in peers if peer.name != hostname]
    sources = tuple(peer for peer in others if logs_in(peer.name, hostname))
    targets = tuple(peer for peer in others if logs_in(hostname, peer.name))
    return Trust(cluster, peers, hostname, sources, targets)


def login_rule(
    mesh: str, pairs: Sequence[Mapping[str, Any]], first: str, control_plane: Container[str]
) -> Callable[[str, str], bool]:
    """Return a function that takes the names of two hosts, and returns whether the former logs in to the latter."""
    allowed = {(str(pair.get("source")), str(pair.get("target"))) for pair in pairs}

    def logs_in(source: str, target: str) -> bool:
        if mesh == "pairs":
            return (source, target) in allowed
        if mesh == "from_control_plane":
            return source in control_plane
        return mesh == "full" or source == first

    return logs_in


def _parse_peer(item: Mapping[str, Any], place: str, problems: list[Problem]) -> Peer:
    name = str(item["name"])
    aliases = tuple(str(alias) for alias in item.get("aliases") or ())
    for field, value in ((f"{place}.name", name), *((f"{place}.aliases", alias) for alias in aliases)):
        if not is_host_name(value):
            problems.append(Problem(field, repr(value), f"{NAME_RULE}, not ending in a number"))
    addresses: list[str] = []
    for text in item.get("addresses") or ():
        address = parse_address(str(text))
        addresses.append(str(address or text))
        if address is None:
            problems.append(Problem(f"{place}.addresses", repr(text), "an IPv4 or IPv6 address without a zone"))
    if not addresses:
        problems.append(Problem(f"{place}.addresses", f"no address for {name!r}", "at least one"))
    port = item.get("port")
    if port is not None and not 1 <= port <= 65535:
        problems.append(Problem(f"{place}.port", repr(port), "a port from 1 to 65535"))
    return Peer(name, aliases, tuple(dict.fromkeys(addresses)), port, bool(item.get("control_plane")))
