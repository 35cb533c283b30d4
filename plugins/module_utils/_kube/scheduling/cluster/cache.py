# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mutable state of a cluster, indexed for the plugins."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from functools import cached_property
from typing import Optional, cast

from ...api.objects import HostPort, PodTerm, mapping, string_map, text
from ...api.selectors import NOTHING, Selector
from ...api.versions import FeatureGates
from ...api.workloads import WorkloadKey
from .affinity_index import AffinityTermIndex, Namespaces
from .columns import Column
from .devices import Devices
from .domain_counts import DomainCounts, PodMatcher, SpreadCounts
from .node import NodeInfo
from .node_index import NodeIndex
from .node_set import NodeSet, node_count, node_set, union
from .pod import Pod, PodInfo
from .pod_index import Label, PodIndex
from .quota_ledger import QuotaLedger
from .snapshot import Document, Snapshot, namespaced_name
from .storage import Storage

MAX_CACHED_COUNTS = 256
MAX_INCREMENTAL_UNDOS = 10_000  # Above it, building the indexes again costs less than updating them.


class Cluster(NodeIndex):
    """Nodes with their pods. Most indexes are built on first use; `place` and `remove` update them incrementally."""

    def __init__(self, nodes: Sequence[NodeInfo], pods: Iterable[Pod], snapshot: Snapshot, gates: FeatureGates) -> None:
        super().__init__(nodes)
        self.gates = gates
        self.snapshot = snapshot
        self.storage = Storage(snapshot)
        self.quotas = QuotaLedger(snapshot)
        self.namespaces = Namespaces(snapshot, gates)
        self.pods = PodIndex(len(self.nodes))
        self.free_slots = Column([node.allocatable.get("pods", 0) for node in self.nodes])
        self.claim_users: Counter[tuple[str, str]] = Counter()
        self.anti_affinity_terms = AffinityTermIndex(self, self.namespaces)  # required anti-affinity
        self.scored_terms = AffinityTermIndex(self, self.namespaces)  # required affinity, and all preferences
        self.lost: NodeSet = 0
        self.deleted: NodeSet = 0  # lost nodes whose objects are gone, too
        self.lowest_priority = 1 << 31  # No pod was ever placed with a lower one, so this one preempts nothing.
        self.future = self.with_names(snapshot.future_nodes)
        self.replaced: dict[WorkloadKey, list[tuple[Pod, int]]] = {}  # `Snapshot.replaced` with nodes; not placed
        self.unstoppable: dict[WorkloadKey, list[tuple[Pod, int]]] = {}  # the same, if they terminate on dead nodes
        self.unlisted_resources: set[str] = set()  # A running pod requests them, although its node has none.
        self.new_device_classes: set[str] = set()  # Their drivers may publish devices once the release is applied.
        self._free: dict[str, Column] = {}
        self._non_zero_requested: dict[str, list[int]] = {}
        self._node_groups: dict[tuple[str, ...], list[int]] = {}
        self._changed_nodes: set[int] = set()  # Their entries in `_node_groups` are outdated.
        self._group_ids: dict[tuple[int, ...], int] = {}
        self._ports: dict[tuple[str, int], dict[str, dict[int, int]]] = {}  # pods by port, address and node
        self._counts: dict[object, DomainCounts] = {}
        self._matchers: dict[Label, list[tuple[DomainCounts, PodMatcher]]] = {}  # by their `index_labels`
        self._labels_of: dict[DomainCounts, Sequence[Label]] = {}
        self._journal: Optional[list[tuple[Pod, int, int]]] = None
        for pod in pods:
            if pod.node_name in self.number:
                self.place(pod, self.number[pod.node_name])

    @property
    def size(self) -> int:
        """The number of nodes that the scheduler knows."""
        return len(self.nodes) - node_count(self.deleted)

    def place(self, pod: Pod, number: int) -> None:
        """Add a pod to a node."""
        self.pods.add(pod, number)
        self.lowest_priority = min(self.lowest_priority, pod.pod_info.priority)
        self._update(pod, number, 1)
        if pod.pod_info.resource_claims:
            self.devices.hold(pod, number)

    def remove(self, pod: Pod, number: int) -> None:
        """Remove a pod from its node."""
        self.pods.remove(pod, number)
        self._update(pod, number, -1)
        if pod.pod_info.resource_claims:
            self.devices.release(pod)

    def discard(self, pod: Pod) -> None:
        """Remove a pod if it is placed."""
        number = self.pods.node_of(pod)
        if number is not None:
            self.remove(pod, number)

    def remove_existing(self, pod: Pod) -> None:
        """Remove the pod with the same namespace and name, if there is one."""
        existing = self.pods.by_name.get((pod.namespace, pod.name))
        if existing:
            self.remove(*existing)

    @contextmanager
    def dry_run(self, lost: NodeSet = 0, deleted: bool = False) -> Iterator[None]:
        """Undo all changes to pods, volumes and quotas after the block. Inside it, `lost` are down or `deleted`."""
        outer, self._journal, deleted_before = self._journal, [], self.deleted
        self.deleted |= lost if deleted else 0
        claims, volumes, shares = dict(self.storage.claims), dict(self.storage.volumes), self.quotas.mark()
        lost &= ~self.lost
        self.lost |= lost
        known = len(self._counts)
        try:
            yield
        finally:
            journal, self._journal = self._journal, None
            if len(journal) > MAX_INCREMENTAL_UNDOS:
                for index in (self._free, self._non_zero_requested, self._node_groups, self._counts, self._matchers):
                    index.clear()
            self._drop_counts_without(lost, known)
            for pod, number, delta in reversed(journal):
                (self.remove if delta > 0 else self.place)(pod, number)
            self._journal = outer
            self.quotas.undo(shares)
            self.lost, self.deleted = self.lost & ~lost, deleted_before
            self.storage.claims, self.storage.volumes = claims, volumes

    def _drop_counts_without(self, lost: NodeSet, known: int) -> None:
        """Drop the new spread counts that leave out lost nodes. Hardly any later query needs them."""
        for key, counts in list(self._counts.items())[known:] if lost else ():
            if isinstance(counts, SpreadCounts) and not counts.eligible & lost:
                del self._counts[key]
                for label in self._labels_of.pop(counts):
                    self._matchers[label] = [entry for entry in self._matchers[label] if entry[0] is not counts]

    def _update(self, pod: Pod, number: int, delta: int) -> None:
        if self._journal is not None:
            self._journal.append((pod, number, delta))
        pod_info = pod.pod_info
        self.free_slots.add(number, -delta)
        if pod.namespace in self.quotas.accounts:
            self.quotas.update(pod, delta)
        for resource, amounts in self._non_zero_requested.items():
            amounts[number] += delta * pod_info.non_zero_requests.get(resource, 0)
        for resource, column in self._free.items():
            column.add(number, -delta * pod_info.requests.get(resource, 0))
        self._changed_nodes.add(number)
        for port in pod_info.ports:
            self._update_port(port, number, delta)
        for name in pod_info.claim_names:
            self.claim_users[pod.namespace, name] += delta
        if pod_info.spec.get("affinity"):
            self._update_terms(pod_info, number, delta)
        if not self._matchers:
            return
        for label in (None, *pod_info.labels.items()):
            for counts, matcher in self._matchers.get(label, ()):
                if matcher.matches(pod):
                    counts.add(number, delta)

    def _update_port(self, port: HostPort, number: int, delta: int) -> None:
        users = self._ports.setdefault((port.protocol, port.number), {}).setdefault(port.bound_address, {})
        users[number] = users.get(number, 0) + delta
        if not users[number]:
            del users[number]

    def _update_terms(self, pod_info: PodInfo, number: int, delta: int) -> None:
        for term in pod_info.anti_affinity:
            self.anti_affinity_terms.add(term, number, delta)
        for term in pod_info.affinity:
            self.scored_terms.add(term, number, delta)
        for weight, term in pod_info.preferred_affinity:
            self.scored_terms.add(term, number, delta, weight)
        for weight, term in pod_info.preferred_anti_affinity:
            self.scored_terms.add(term, number, delta, -weight)

    def free(self, resource: str) -> Column:
        """Return allocatable minus requested for each node."""
        if resource not in self._free:
            amounts = [node.allocatable.get(resource, 0) for node in self.nodes]
            for pod, number in self.pods:
                amounts[number] -= pod.pod_info.requests.get(resource, 0)
            self._free[resource] = Column(amounts)
        return self._free[resource]

    def non_zero_requested(self, resource: str) -> list[int]:
        """Return the sum of `PodInfo.non_zero_requests` for each node."""
        if resource not in self._non_zero_requested:
            self._non_zero_requested[resource] = [
                sum(pod.pod_info.non_zero_requests.get(resource, 0) for pod in pods) for pods in self.pods.by_node
            ]
        return self._non_zero_requested[resource]

    def node_groups(self, resources: tuple[str, ...]) -> list[int]:
        """Return an ID for each node. Nodes with equal allocatable and requested resources share it."""
        for known, groups in self._node_groups.items():
            for number in self._changed_nodes:
                groups[number] = self._group_id(known, number)
        self._changed_nodes.clear()
        if resources not in self._node_groups:
            self._node_groups[resources] = [self._group_id(resources, number) for number in range(len(self.nodes))]
        return self._node_groups[resources]

    def _group_id(self, resources: tuple[str, ...], number: int) -> int:
        state = tuple(
            amounts[number]
            for name in resources
            for amounts in (self.allocatable(name).amounts, self.free(name).amounts, self.non_zero_requested(name))
        )
        return self._group_ids.setdefault(state, len(self._group_ids))

    @cached_property
    def lacking_drivers(self) -> dict[str, NodeSet]:
        """For each CSI driver that runs on some node, the nodes whose CSINode does not list it."""
        nodes = self.storage.limits
        drivers = {driver for own in nodes.values() for driver in own}
        return {driver: self.with_names(name for name in nodes if driver not in nodes[name]) for driver in drivers}

    @cached_property
    def service_selectors(self) -> dict[str, list[dict[str, str]]]:
        """The selectors of the Services by namespace."""
        selectors: dict[str, list[dict[str, str]]] = {}
        for service in self.snapshot.of("Service"):
            selector = string_map(mapping(service.get("spec")).get("selector"))
            selectors.setdefault(namespaced_name(service)[0], []).append(selector)
        return selectors

    @cached_property
    def volume_documents(self) -> dict[str, Document]:
        return self.snapshot.by_name("PersistentVolume")

    @cached_property
    def devices(self) -> Devices:
        return Devices(self.snapshot, self)

    @cached_property
    def device_classes(self) -> dict[str, list[str]]:
        """The names of the DeviceClasses by extendedResourceName."""
        classes: dict[str, list[str]] = {}
        for name, document in self.snapshot.by_name("DeviceClass").items():
            classes.setdefault(text(mapping(document.get("spec")).get("extendedResourceName")), []).append(name)
        return classes

    @cached_property
    def resizing(self) -> list[tuple[Pod, int]]:
        """The pods with a deferred resize, for which the scheduler already counts the new requests."""
        return [(pod, number) for pod, number in self.pods if pod.pod_info.has_deferred_resize]

    def using_port(self, port: HostPort) -> NodeSet:
        """Return the nodes on which a pod uses the same protocol and port on an overlapping address."""
        users = self._ports.get((port.protocol, port.number), {})
        return union(node_set(users[address]) for address in users if port.is_wildcard or address in ("", port.address))

    def matcher(self, terms: Sequence[PodTerm]) -> PodMatcher:
        """Return a matcher for the pods that all these terms of the incoming pod select."""
        return PodMatcher([(term.selector, self.namespaces.selected_by(term, self.pods.namespaces)) for term in terms])

    def affinity_counts(self, terms: Sequence[PodTerm], topology_key: str) -> DomainCounts:
        """Return the number of pods in each domain that all the terms select."""
        key = (tuple(terms), topology_key)
        if key not in self._counts:
            self._track(key, DomainCounts(self, topology_key), self.matcher(terms))
        return self._counts[key]

    def spread_counts(self, namespace: str, selector: Selector, topology_key: str, eligible: NodeSet) -> SpreadCounts:
        """Return the number of pods in each domain that a spread constraint selects on the eligible nodes."""
        key = (namespace, selector, topology_key, eligible)
        if key not in self._counts:
            # Up to 1.37, an empty selector matches no existing pod (countPodsMatchSelector).
            counted = selector if selector or self.gates.has("empty spread selectors count all pods") else NOTHING
            matcher = PodMatcher([(counted, frozenset([namespace]))], skip_terminating=True)
            self._track(key, SpreadCounts(self, topology_key, eligible), matcher)
        return cast("SpreadCounts", self._counts[key])

    def _track(self, key: object, counts: DomainCounts, matcher: PodMatcher) -> None:
        if len(self._counts) >= MAX_CACHED_COUNTS:
            self._counts.clear()
            self._matchers.clear()
        for pod, number in self.pods.with_labels(matcher.index_labels):
            if matcher.matches(pod):
                counts.add(number, 1)
        self._counts[key], self._labels_of[counts] = counts, matcher.index_labels
        for label in matcher.index_labels:
            self._matchers.setdefault(label, []).append((counts, matcher))
