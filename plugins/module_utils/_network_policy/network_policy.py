# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reduce NetworkPolicies and Pods to the typed values that decide a connection.

Source: k8s.io/api 0.37 `networking/v1/types.go`. A value that cannot be parsed allows nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, Optional, Union

from .._kube.api.objects import Object, field_at, items, mapping, mappings, string_map, text
from .._kube.api.selectors import EVERYTHING, Selector, SelectorError, label_selector
from .._kube.validation.formats import parse_cidr, parse_ip

INGRESS, EGRESS = "ingress", "egress"
PROTOCOLS = {"TCP": 6, "UDP": 17, "SCTP": 132}
MAX_PORT = 65535
MAX_ENTRIES = 2000
"""The rules, ports and selectors of one policy. Each can need a set, and the kernel loads sets in quadratic time."""

Key = tuple[str, str]
"""The namespace and the name of a pod."""
Range = tuple[int, int]
"""The first and the last address or port."""
Addresses = Mapping[int, int]
"""The addresses of a pod, by IP version."""


class Pod(NamedTuple):
    """A pod that has addresses of the pod network, or is about to get them."""

    namespace: str
    labels: Mapping[str, str]
    node: str
    addresses: Addresses  # empty while the pod starts
    ports: Mapping[tuple[int, str], int]  # by protocol and name
    created: str


class PodPeer(NamedTuple):
    """The pods of the selected namespaces, or of `namespace` if that is not empty."""

    namespace: str
    namespaces: Selector
    pods: Selector


class BlockPeer(NamedTuple):
    """The addresses of an ipBlock, without its exceptions."""

    ip_version: int  # 0 if the block is invalid
    ranges: tuple[Range, ...]


class Port(NamedTuple):
    """A range of ports, or the name of a port of the destination pod."""

    protocol: int
    value: Union[Range, str]


class Rule(NamedTuple):
    """Allows the connections that match a peer and a port. None matches everything."""

    peers: Optional[tuple[Union[PodPeer, BlockPeer], ...]]
    ports: Optional[tuple[Port, ...]]


class Policy(NamedTuple):
    """A NetworkPolicy. It isolates its pods in the directions that are keys of `rules`."""

    namespace: str
    name: str
    pods: Selector
    rules: Mapping[str, tuple[Rule, ...]]
    is_too_large: bool = False


def parse_namespace(namespace: Object) -> Mapping[str, str]:
    """Return the labels."""
    return string_map(field_at(namespace, "metadata.labels"))


def parse_addresses(texts: Iterable[str]) -> Addresses:
    """Return the first valid address of each IP version."""
    found: dict[int, int] = {}
    for address in filter(None, map(parse_ip, texts)):
        found.setdefault(address.version, int(address))
    return found


def parse_pod(pod: Object) -> Optional[Pod]:
    """Return the pod, or None if it is unscheduled, has ended or uses the network of its host."""
    metadata, spec, status = (mapping(pod.get(key)) for key in ("metadata", "spec", "status"))
    if spec.get("hostNetwork") or not spec.get("nodeName") or status.get("phase") in ("Succeeded", "Failed"):
        return None
    addresses = parse_addresses(text(entry.get("ip")) for entry in mappings(status.get("podIPs")))
    conditions = {entry.get("type"): entry.get("status") for entry in mappings(status.get("conditions"))}
    return Pod(
        namespace=text(metadata.get("namespace")),
        labels=string_map(metadata.get("labels")),
        node=text(spec.get("nodeName")),
        # A pod that has lost its sandbox, as in a reboot, still shows its previous addresses.
        addresses={} if conditions.get("PodReadyToStartContainers") == "False" else addresses,
        ports=dict(reversed(list(_named_ports(spec)))),
        created=text(metadata.get("creationTimestamp")),
    )


def with_sandboxes(pods: Mapping[Key, Pod], node: str, sandboxes: Mapping[Key, Addresses]) -> list[Pod]:
    """Return the pods, those of `node` with the addresses of their sandboxes.

    The kubelet reports an address only after the containers have started and their postStart hooks have ended
    (kubernetes/kubernetes#85966). If another sandbox has one address of a pod, the pod has lost the other one too.
    """
    taken = {entry for addresses in sandboxes.values() for entry in addresses.items()}
    return [
        pod._replace(addresses=sandboxes.get(key, pod.addresses if taken.isdisjoint(pod.addresses.items()) else {}))
        if pod.node == node
        else pod
        for key, pod in pods.items()
    ]


def _named_ports(spec: Object) -> Iterator[tuple[tuple[int, str], int]]:
    """Yield them in the order in which a Service resolves a name (kubernetes 1.37 `pkg/api/v1/pod`, FindPort)."""
    sidecars = (each for each in mappings(spec.get("initContainers")) if each.get("restartPolicy") == "Always")
    for container in (*mappings(spec.get("containers")), *sidecars):
        for port in mappings(container.get("ports")):
            protocol, name, number = _protocol(port), text(port.get("name")), _port_number(port.get("containerPort"))
            if protocol and name and number:
                yield (protocol, name), number


def parse_policy(policy: Object) -> Policy:
    """Return the policy. If a selector is invalid, it isolates the whole namespace and allows nothing.

    With more than MAX_ENTRIES, it isolates its own pods and allows nothing.
    """
    namespace, name = text(field_at(policy, "metadata.namespace")), text(field_at(policy, "metadata.name"))
    spec = mapping(policy.get("spec"))
    # The API server fills in policyTypes.
    directions = [each for each in (INGRESS, EGRESS) if each.title() in items(spec.get("policyTypes"))]
    try:
        pods = label_selector(spec.get("podSelector") or {})
        if sum(_entries(rule) for direction in directions for rule in mappings(spec.get(direction))) > MAX_ENTRIES:
            return Policy(namespace, name, pods, dict.fromkeys(directions, ()), is_too_large=True)
        rules = {
            direction: tuple(_rule(rule, direction, namespace) for rule in mappings(spec.get(direction)))
            for direction in directions
        }
        return Policy(namespace, name, pods, rules)
    except SelectorError:
        return Policy(namespace, name, EVERYTHING, dict.fromkeys(directions, ()))


def _entries(rule: Object) -> int:
    """All ipBlocks of a rule share one set, so they do not count."""
    peers = mappings(rule.get("from") or rule.get("to"))
    return 1 + len(items(rule.get("ports"))) + sum("ipBlock" not in peer for peer in peers)


def _rule(rule: Object, direction: str, namespace: str) -> Rule:
    peers, ports = rule.get("from" if direction == INGRESS else "to"), rule.get("ports")
    return Rule(
        tuple(_peer(peer, namespace) for peer in mappings(peers)) if peers else None,
        tuple(filter(None, map(_port, mappings(ports)))) if ports else None,
    )


def _peer(peer: Object, namespace: str) -> Union[PodPeer, BlockPeer]:
    namespaces, pods = label_selector(peer.get("namespaceSelector")), label_selector(peer.get("podSelector"))
    if namespaces is not None:
        return PodPeer("", namespaces, pods or EVERYTHING)
    if pods is not None:
        return PodPeer(namespace, None, pods)
    return _block(mapping(peer.get("ipBlock")))


def _block(block: Object) -> BlockPeer:
    cidrs = (block.get("cidr"), *items(block.get("except")))
    networks = [network for cidr in cidrs if (network := parse_cidr(text(cidr)))]
    if len(networks) < len(cidrs) or len({network.version for network in networks}) > 1:
        return BlockPeer(0, ())
    whole, *exceptions = ((int(network[0]), int(network[-1])) for network in networks)
    return BlockPeer(networks[0].version, tuple(_without(whole, exceptions)))


def _without(whole: Range, exceptions: Iterable[Range]) -> Iterator[Range]:
    first, last = whole
    for start, end in [*merged(exceptions), (last + 1, last + 1)]:
        if first < start and first <= last:
            yield first, min(start - 1, last)
        first = max(first, end + 1)


def _port(port: Object) -> Optional[Port]:
    protocol, value = _protocol(port), port.get("port")
    if not protocol:
        return None
    if value is None or isinstance(value, str):
        return Port(protocol, (0, MAX_PORT) if value is None else value)
    first, last = _port_number(value), _port_number(port.get("endPort") or value)
    return Port(protocol, (first, last)) if 0 < first <= last else None


def _protocol(port: Object) -> int:
    return PROTOCOLS.get(text(port.get("protocol")) or "TCP", 0)


def _port_number(value: object) -> int:
    return int(value) if isinstance(value, int) and 0 < value <= MAX_PORT else 0


def merged(ranges: Iterable[Range]) -> list[Range]:
    """Return the same numbers as sorted ranges that do not overlap, which nft requires."""
    result: list[Range] = []
    for first, last in sorted(ranges):
        if result and first <= result[-1][1] + 1:
            result[-1] = (result[-1][0], max(result[-1][1], last))
        else:
            result.append((first, last))
    return result
