# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compile NetworkPolicies into the nftables table of one node of the built-in pod network.

Each direction has its own base chains, so `accept` in one does not skip the other. The hooks follow the DNAT of
kube-proxy and precede its masquerading. What the node itself sends passes none of them.
Each IP family has its own chains below those, which a map of its addresses leads to.
Except for the name of a policy in a comment, only numbers get from an object into the text.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, Union

from .._base.minimums import is_older
from .._kube.api.selectors import selects
from .._net.families import Subnet
from .._pod_network.pod_network import BRIDGE
from .network_policy import EGRESS, INGRESS, BlockPeer, Pod, PodPeer, Policy, Port, Range, Rule, merged

TABLE = "quorum_kube_policy"
NO_TABLE = "".join(f"table {family} {TABLE}\ndelete table {family} {TABLE}\n" for family in ("inet", "bridge"))
"""Deletes the tables if they exist."""

# br_netfilter does not filter tagged frames, and a pod accepts VLAN 0. Not every kernel can match the bridge's name.
# nft 0.9.8 lacks the names 8021q and 8021ad.
_DROP_VLAN = f"""table bridge {TABLE} {{
    chain prerouting {{
        type filter hook prerouting priority filter;
        iifname "veth*" ether type {{ 0x8100, 0x88a8 }} counter drop
    }}
}}
"""
_NEIGHBOR_DISCOVERY = "icmpv6 type { 135, 136 } ip6 hoplimit 255 accept"  # RFC 4861


class Node(NamedTuple):
    """The node that enforces the policies, and the subnets of its pods, one for each IP family."""

    name: str
    subnets: tuple[Subnet, ...]
    nft_version: str = ""  # empty if it is unknown


class _Direction(NamedTuple):
    chain: str
    hooks: tuple[str, ...]
    interface: str
    pod: str  # the field of a packet that has the address of the isolated pod
    peer: str


_DIRECTIONS = {
    INGRESS: _Direction("to_pods", ("forward",), "oifname", "daddr", "saddr"),
    EGRESS: _Direction("from_pods", ("forward", "input"), "iifname", "saddr", "daddr"),
}


def policy_table(
    node: Node, policies: Iterable[Policy], pods: Iterable[Pod], namespaces: Mapping[str, Mapping[str, str]]
) -> str:
    """Return the input of `nft --file` that replaces the table. The order of the objects does not change it."""
    table = _Table()
    # The API can still list the previous owner of an address. The newest pod wins.
    ranked = sorted(pods, key=lambda pod: pod.created)
    families = [_Family(table, node, subnet, ranked, namespaces) for subnet in node.subnets]
    ordered = sorted(policies, key=lambda policy: (policy.namespace, policy.name))
    for direction in _DIRECTIONS:
        if isolating := [policy for policy in ordered if direction in policy.rules]:
            table.add_direction(direction, [rule for family in families for rule in family.rules(direction, isolating)])
    return NO_TABLE + table.text(family.forged_sources() for family in families)


class _Table:
    """The sets and chains of all IP families."""

    def __init__(self) -> None:
        self.sets: dict[tuple[str, str], str] = {}  # the names of sets and maps, by kind and content
        self.chains: dict[str, list[str]] = {}

    def text(self, forged_sources: Iterable[str]) -> str:
        if not self.chains:
            return ""
        sources = ["type filter hook forward priority filter;", _NEIGHBOR_DISCOVERY, *forged_sources]
        blocks = [f"    {kind} {name} {{ {content} }}\n" for (kind, content), name in self.sets.items()]
        for name, rules in {**self.chains, "forged_sources": sources}.items():
            blocks += [f"    chain {name} {{\n", *(f"        {rule}\n" for rule in rules), "    }\n"]
        return f"table inet {TABLE} {{\n{''.join(blocks)}}}\n{_DROP_VLAN}"

    def add_direction(self, direction: str, rules: Sequence[str]) -> None:
        chain, hooks, interface, _pod, _peer = _DIRECTIONS[direction]
        # The last rule drops what would bypass a policy: unknown and link-local addresses, broadcasts, and an IP family
        # that the node has no subnet of.
        self.chains[chain] = ["ct state established,related accept", _NEIGHBOR_DISCOVERY, *rules, "counter drop"]
        for hook in hooks:
            head = f"type filter hook {hook} priority filter;"
            self.chains[f"{hook}_{chain}"] = [head, f'{interface} "{BRIDGE}" goto {chain}']

    def add_chain(self, prefix: str, rules: list[str]) -> str:
        name = f"{prefix}_{len(self.chains)}"
        self.chains[name] = rules
        return name

    def add_set(self, kind: str, content: str) -> str:
        return self.sets.setdefault((kind, content), f"{kind}_{len(self.sets)}")


class _Family:
    """Compiles the policies for the addresses of one IP family. `pods` has the newest last."""

    def __init__(
        self,
        table: _Table,
        node: Node,
        subnet: Subnet,
        pods: Sequence[Pod],
        namespaces: Mapping[str, Mapping[str, str]],
    ) -> None:
        self.table, self.subnet, self.namespaces = table, subnet, namespaces
        self.has_old_nft = bool(node.nft_version) and is_older(node.nft_version, "1.0.0")
        self.ip = "ip" if subnet.version == 4 else "ip6"
        addressed = [(pod.addresses[subnet.version], pod) for pod in pods if subnet.version in pod.addresses]
        self.owners = dict(addressed)
        # The status of a pod on another node, which that node writes, must not open a local pod.
        self.local = {address: pod for address, pod in addressed if pod.node == node.name}
        self.by_namespace: dict[str, dict[int, Pod]] = {}
        for address, pod in self.owners.items():
            self.by_namespace.setdefault(pod.namespace, {})[address] = pod
        self.pod_sets: dict[PodPeer, str] = {}
        self.port_sets: dict[tuple[str, int, str], str] = {}

    def forged_sources(self) -> str:
        return f'iifname "{BRIDGE}" {self.ip} saddr != {self.subnet} counter drop'

    def rules(self, direction: str, policies: Sequence[Policy]) -> list[str]:
        """Return the rules that lead the packets of each local pod to its policies."""
        field, verdicts = _DIRECTIONS[direction].pod, self._verdicts(direction, policies)
        if not verdicts:
            return []
        # A pod cannot block itself, even if it connects through a Service.
        pairs = _braces(f"{address} . {address}" for address in verdicts)
        name = self._declare("map", f"{field} : verdict", _braces(map(" : ".join, verdicts.items())))
        return [
            f'iifname "{BRIDGE}" {self.ip} saddr . {self.ip} daddr {pairs} accept',
            f"{self.ip} {field} vmap @{name}",
        ]

    def _verdicts(self, direction: str, policies: Sequence[Policy]) -> dict[str, str]:
        """Return the verdict for each local address. Pods with the same policies share a chain."""
        verdicts, groups, chains = {}, dict[tuple[int, ...], str](), dict[int, str]()
        for address, pod in sorted(self.local.items()):
            group = tuple(index for index, policy in enumerate(policies) if _isolates(policy, pod))
            for index in (index for index in group if index not in chains):
                rules = (line for rule in policies[index].rules[direction] for line in self._rule(direction, rule))
                chains[index] = self.table.add_chain(f"{direction}_policy", list(rules))
            if group and group not in groups:
                jumps = [f'jump {chains[index]} comment "{_comment(policies[index])}"' for index in group]
                groups[group] = self.table.add_chain(f"{direction}_pods", [*jumps, "counter drop"])
            verdicts[self._address(address)] = f"goto {groups[group]}" if group else "accept"
        return verdicts

    def _rule(self, direction: str, rule: Rule) -> Iterator[str]:
        """Yield a line for each peer. The ports have a chain of their own, so the text grows only linearly."""
        verdict = "accept"
        if rule.ports is not None:
            ports = dict.fromkeys(self._ports(direction, rule.ports))
            verdict = f"jump {self.table.add_chain('ports', [f'{port}accept' for port in ports])}"
        for peer in [""] if rule.peers is None else dict.fromkeys(self._peers(direction, rule.peers)):
            yield peer + verdict

    def _peers(self, direction: str, peers: Sequence[Union[PodPeer, BlockPeer]]) -> Iterator[str]:
        """Yield a match for all ipBlocks, and one for each selector, whose set other rules can share."""
        own = (peer for peer in peers if isinstance(peer, BlockPeer) and peer.ip_version == self.subnet.version)
        blocks = self._address_set(entry for peer in own for entry in peer.ranges)
        for name in filter(None, [blocks, *(self._pod_set(peer) for peer in peers if isinstance(peer, PodPeer))]):
            yield f"{self.ip} {_DIRECTIONS[direction].peer} @{name} "

    def _ports(self, direction: str, ports: Sequence[Port]) -> Iterator[str]:
        for protocol in sorted({port.protocol for port in ports}):
            values = [port.value for port in ports if port.protocol == protocol]
            if ranges := merged(value for value in values if not isinstance(value, str)):
                yield f"meta l4proto {protocol} th dport {_braces(_range(*map(str, each)) for each in ranges)} "
            for value in values:
                if isinstance(value, str) and (name := self._port_set(direction, protocol, value)):
                    yield f"meta l4proto {protocol} {self.ip} daddr . th dport @{name} "

    def _pod_set(self, peer: PodPeer) -> str:
        if peer not in self.pod_sets:
            selected = (name for name, labels in self.namespaces.items() if selects(peer.namespaces, labels))
            self.pod_sets[peer] = self._address_set(
                (address, address)
                for namespace in ([peer.namespace] if peer.namespace else selected)
                for address, pod in self.by_namespace.get(namespace, {}).items()
                if selects(peer.pods, pod.labels)
            )
        return self.pod_sets[peer]

    def _port_set(self, direction: str, protocol: int, name: str) -> str:
        """Return the set of the address and the port number of each destination that has the named port, or ""."""
        key, port = (direction, protocol, name), (protocol, name)
        if key not in self.port_sets:
            pods = self.local if direction == INGRESS else self.owners
            found = sorted((address, pod.ports[port]) for address, pod in pods.items() if port in pod.ports)
            elements = _braces(f"{self._address(address)} . {number}" for address, number in found)
            self.port_sets[key] = self._declare("set", "daddr . th dport", elements) if found else ""
        return self.port_sets[key]

    def _address_set(self, ranges: Iterable[Range]) -> str:
        """Return the name of the set, or "" if it would be empty."""
        found = merged(ranges)
        return self._declare("set", "saddr; flags interval", self._addresses(found)) if found else ""

    def _declare(self, kind: str, key: str, elements: str) -> str:
        """Return the name of a set or a map.

        If the host's nft is 1.1.3 or newer, a set with `type` or an anonymous map crashes the older nft in the image of
        kube-proxy, which then stops updating Services (kubernetes/kubernetes#136786). `typeof` works with both.
        But nft 0.9.8 itself crashes at a verdict map with `typeof`.
        """
        declaration = f"typeof {self.ip} {key}"
        if kind == "map" and self.has_old_nft:
            declaration = f"type ipv{self.subnet.version}_addr : verdict"
        return self.table.add_set(kind, f"{declaration}; elements = {elements}")

    def _address(self, number: int) -> str:
        return str(type(self.subnet.network_address)(number))

    def _addresses(self, ranges: Iterable[Range]) -> str:
        return _braces(_range(self._address(first), self._address(last)) for first, last in ranges)


def _isolates(policy: Policy, pod: Pod) -> bool:
    return policy.namespace == pod.namespace and selects(policy.pods, pod.labels)


def _comment(policy: Policy) -> str:
    return re.sub(r"[^a-z0-9./-]", "_", f"{policy.namespace}/{policy.name}")[:127]  # the limit of nft


def _range(first: str, last: str) -> str:
    return first if first == last else f"{first}-{last}"


def _braces(elements: Iterable[str]) -> str:
    return f"{{ {', '.join(elements)} }}"
