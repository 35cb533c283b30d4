# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that do not exist yet, modeled on those that do."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any, NamedTuple

from ...api.objects import HOSTNAME, Object, field_at, mapping, mappings, text
from ...api.versions import FeatureGates
from ...resources.defaulting import default_pod_spec
from ..cluster.cache import Cluster
from ..cluster.drivers import ZONE
from ..cluster.node import failed_devices, is_state_taint, parse_node
from ..cluster.node_set import NodeSet, node_numbers, node_set
from ..cluster.owners import owners_of
from ..cluster.pod import PodInfo, is_terminal
from ..cluster.snapshot import Snapshot, namespaced_name
from ..cluster.storage import Storage
from ..framework import CycleState, Profile
from ..results.details import format_amount

MAX_NEW_NODES = 1024


class Demand(NamedTuple):
    """A pod for which new nodes may be needed."""

    pod_info: PodInfo
    pending: int  # pods without room
    pods: int  # all pods that may run at once

    @property
    def topology_keys(self) -> list[str]:
        """The labels, other than the hostname, whose values decide whether a node can take the pod."""
        pod = self.pod_info
        keys = [term.topology_key for term in pod.affinity + pod.anti_affinity]
        keys += [each.topology_key for each in pod.spread]
        if pod.claim_names:
            keys.append(ZONE)
        return [key for key in dict.fromkeys(keys) if key != HOSTNAME]

    @property
    def nodes(self) -> int:
        """The most nodes that the pods can need. Those that avoid each other may all prefer new nodes."""
        pod = self.pod_info
        return min(self.pods if pod.anti_affinity or pod.spread or pod.ports else self.pending, MAX_NEW_NODES)


class Model(NamedTuple):
    """A kind of node: a copy of an existing one, with more labels or higher allocatable amounts."""

    node: str
    labels: tuple[tuple[str, str], ...] = ()
    allocatable: tuple[tuple[str, int], ...] = ()


class Offer(NamedTuple):
    """The nodes that a pool of an autoscaler can add for a pod, or the reason why it adds none."""

    pool: str
    objects: Sequence[Object] = ()
    refusal: str = ""
    doubt: str = ""  # what the gate cannot see, but assumes


class NodeModels:
    """The nodes of a snapshot as they are when they join: healthy, and only with the pods of DaemonSets.

    `daemons` are the pods of the DaemonSets in the manifests.
    """

    def __init__(self, snapshot: Snapshot, gates: FeatureGates, daemons: Sequence[PodInfo] = ()) -> None:
        self.snapshot = snapshot
        self.documents = {name: with_all_devices(healthy(each)) for name, each in snapshot.by_name("Node").items()}
        self.cluster = Cluster(list(map(parse_node, self.documents.values())), (), Snapshot(()), gates)
        self._daemons = [(each, self.usable_nodes(each)) for each in daemons]
        self._attached: dict[str, list[Object]] = {name: [each] for name, each in snapshot.by_name("CSINode").items()}
        self._overhead: dict[int, Counter[str]] = {}
        daemon_pods = (each for each in snapshot.of("Pod") if _is_daemon_pod(each))
        for each in (*daemon_pods, *snapshot.of("ResourceSlice")):
            self._attached.setdefault(text(field_at(each, "spec.nodeName")), []).append(each)

    @cached_property
    def zones(self) -> list[str]:
        """The zones of the nodes and volumes, padded to the three that most regions have."""
        volumes = Storage(self.snapshot).volumes.values()
        required = (each for volume in volumes for term in volume.affinity or () for each in term.expressions)
        named = (value for each in required if each.key.endswith("/zone") for value in each.values)
        zones = list(dict.fromkeys([*self.cluster.domains(ZONE), *named]))
        return zones + [f"zone-{number}" for number in range(len(zones), 3)]

    def cycle(self, pod_info: PodInfo) -> CycleState:
        """Return the state that shows which nodes the pod selects and tolerates."""
        return CycleState(pod_info, self.cluster, Profile())

    def usable_nodes(self, pod_info: PodInfo) -> NodeSet:
        """Return the nodes that the pod selects and tolerates."""
        cycle = self.cycle(pod_info)
        return cycle.selected_nodes & ~cycle.untolerated_nodes

    def overhead(self, number: int) -> Counter[str]:
        """Return the requests of the DaemonSets on a node."""
        if number not in self._overhead:
            gates, total = self.cluster.gates, Counter[str]()
            specs = (
                each["spec"] for each in self._attached.get(self.cluster.names[number], ()) if each["kind"] == "Pod"
            )
            running = [PodInfo("", {}, default_pod_spec(spec, gates), gates) for spec in specs]
            for pod in running + [each for each, nodes in self._daemons if nodes >> number & 1]:
                total.update(pod.requests)
            self._overhead[number] = total
        return self._overhead[number]

    def shortfall(self, pod_info: PodInfo, number: int) -> dict[str, int]:
        """Return the allocatable amounts that a copy of the node needs for the pod, where the node has less."""
        overhead, allocatable = self.overhead(number), self.cluster.nodes[number].allocatable
        needed = {name: amount + overhead[name] for name, amount in pod_info.requests.items() if amount}
        return {name: amount for name, amount in needed.items() if amount > allocatable.get(name, 0)}

    def large_enough(self, pod_info: PodInfo, nodes: NodeSet) -> NodeSet:
        """Return those of the nodes whose copies have room for the pod."""
        return node_set(number for number in node_numbers(nodes) if not self.shortfall(pod_info, number))

    def one_per_domain(self, nodes: NodeSet, keys: Iterable[str]) -> list[str]:
        """Return the name of the first node for each combination of values of the labels."""
        columns, first = list(map(self.cluster.values, keys)), dict[object, str]()
        for number in node_numbers(nodes):
            first.setdefault(tuple(column[number] for column in columns), self.cluster.names[number])
        return list(first.values())

    def copies(self, model: Model, names: Iterable[str]) -> Iterator[Object]:
        """Yield new nodes with their daemon pods, CSINodes and devices."""
        document, source = self.documents[model.node], self.cluster.nodes[self.cluster.number[model.node]]
        amounts = {**source.allocatable, **dict(model.allocatable)}
        status = {**mapping(document.get("status")), "allocatable": quantities(amounts)}
        for name in names:
            own = (model.node, source.labels.get(HOSTNAME))
            labels = {key: name if value in own else value for key, value in source.labels.items()}
            yield {**document, "metadata": {"name": name, "labels": {**labels, **dict(model.labels)}}, "status": status}
            yield from (moved(each, name) for each in self._attached.get(model.node, ()))


def healthy(node: Object) -> dict[str, Any]:
    """Return a Node without its cordon and the taints that show its state."""
    taints = [each for each in mappings(field_at(node, "spec.taints")) if not is_state_taint(text(each.get("key")))]
    return {**node, "spec": {"taints": taints}}


def with_all_devices(node: Object) -> Object:
    """Return a Node whose failed devices work again."""
    if not (failed := failed_devices(node)):
        return node
    repaired = {name: str(capacity) for name, (_allocatable, capacity) in failed.items()}
    return {**node, "status": {**node["status"], "allocatable": {**node["status"]["allocatable"], **repaired}}}


def quantities(amounts: Mapping[str, int]) -> dict[str, str]:
    """Return amounts in the scheduler's units as a resource list."""
    return {name: format_amount(name, amount) for name, amount in amounts.items()}


def _is_daemon_pod(pod: Object) -> bool:
    return any(kind == "DaemonSet" for kind, _namespace, _name in owners_of(pod)) and not is_terminal(pod)


def moved(document: Object, node: str) -> Object:
    """Return a copy of a Pod, CSINode or ResourceSlice for another node."""
    if document["kind"] == "CSINode":
        return {**document, "metadata": {"name": node}}
    metadata = {**mapping(document.get("metadata")), "name": f"{namespaced_name(document)[1]}-{node}"}
    spec = {**document["spec"], "nodeName": node}
    if document["kind"] == "ResourceSlice":
        spec["pool"] = {**mapping(spec.get("pool")), "name": f"{field_at(spec, 'pool.name')}-{node}"}
    return {**document, "metadata": metadata, "spec": spec}
