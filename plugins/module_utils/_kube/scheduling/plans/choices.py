# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes that stay open to a pod while some nodes are away, wherever the other displaced pods go.

This file covers the rules between pods. `headroom.py` covers the resources.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from ...api.objects import PodTerm, SpreadConstraint
from ...api.selectors import selects
from ..cluster.cache import Cluster
from ..cluster.domain_counts import SpreadCounts, index_labels
from ..cluster.node_index import NODE_NAME, UNREACHABLE
from ..cluster.node_set import NodeSet, node_count, node_numbers, node_set, union
from ..cluster.pod import PodInfo
from ..cluster.volume_binder import reachable_nodes
from ..filtering import find_feasible_nodes
from ..framework import CycleState
from ..plugins import inter_pod_affinity, pod_topology_spread
from ..results.scheduler import UNKNOWN_PROFILE, Scheduler
from ..results.startup import check_startup, kubelet_rejections

_BETWEEN_PODS = frozenset([inter_pod_affinity.FILTER.name, pod_topology_spread.FILTER.name])


class Absence(NamedTuple):
    """The `nodes` are away, and any `more` of the others. Their pods need a node, and so do some `added` replicas."""

    nodes: NodeSet
    more: int = 0
    added: int = 0


class Offer(NamedTuple):
    """The pod gets a node if one node of each group stays usable. `rivals` pods can each close one node to it."""

    groups: Sequence[NodeSet]
    rivals: int


class _Related:
    """The pods that one rule counts. With `has_self`, the replicas of the pod are among them."""

    def __init__(self, key: str, numbers: Iterable[int], has_self: bool) -> None:
        self.key, self._has_self = key, has_self
        self._by_node = Counter(numbers)
        self.homes, self.most = node_set(self._by_node), max(self._by_node.values(), default=0)

    def moving(self, absence: Absence) -> int:
        """Return the most of them that can need a node, without the pod itself."""
        count = sum(self._by_node[number] for number in node_numbers(self.homes & absence.nodes))
        if self.homes & ~absence.nodes:
            count += absence.more * self.most
        return count + absence.added - 1 if self._has_self else count


class _Zones(NamedTuple):
    """A hard spread constraint whose domains have several nodes, with a copy of its counts."""

    rule: SpreadConstraint
    related: _Related
    members: dict[str, NodeSet]
    by_domain: dict[str, int]
    by_node: list[int]


class Choices:
    """What the rules of one pod allow in the cluster as it is now. A rule without a bound leaves no offer."""

    def __init__(self, scheduler: Scheduler, pod_info: PodInfo) -> None:
        cluster, cycle = scheduler.cluster, scheduler.new_cycle(pod_info)
        self._cluster = cluster
        self._nodes = _open_nodes(cycle) if _is_bounded(scheduler, cycle) else 0
        self._on_nodes: list[_Related] = []  # Each of these pods closes its node.
        self._in_domains: list[_Related] = []  # Each of these pods closes its domain.
        self._zones: list[_Zones] = []
        self._anchors = list(_anchors(cycle))
        for related in (*_apart(cycle), *_sharing_limits(cycle)):
            (self._on_nodes if _has_single_nodes(cluster, related.key) else self._in_domains).append(related)
            if related.key != NODE_NAME and _has_single_nodes(cluster, related.key):
                self._nodes &= ~related.homes
        for rule, counts, _skewed in pod_topology_spread.skews(cycle):
            self._add_spread(cycle, rule, counts)

    @property
    def may_wait(self) -> bool:
        """Whether a pod that cannot stop on a lost node may keep the pod from other nodes."""
        return bool(self._in_domains)

    def offers(self, absence: Absence) -> Iterator[Offer]:
        """Yield alternatives, each of which is enough."""
        nodes = self._nodes & ~absence.nodes
        if not nodes or self._zones[1:]:
            return
        for key, anchors in self._anchors:
            staying = anchors & ~absence.nodes
            nodes &= union(each for each in self._domains(key, staying) if node_count(each & staying) > absence.more)
        for related in self._in_domains:
            if related.moving(absence):
                return
            nodes &= ~union(self._domains(related.key, related.homes & ~absence.nodes))
        rivals = sum(related.moving(absence) for related in self._on_nodes)
        for groups in self._spread(self._zones[0], absence) if self._zones else [[nodes]]:
            yield Offer([nodes & group for group in groups], rivals)

    def _add_spread(self, cycle: CycleState, rule: SpreadConstraint, counts: SpreadCounts) -> None:
        cluster, pod_info, key = self._cluster, cycle.pod_info, rule.topology_key
        pods = cluster.pods.with_labels(index_labels(rule.selector))
        own = ((pod, number) for pod, number in pods if pod.namespace == pod_info.namespace)
        numbers = (number for pod, number in own if selects(rule.selector, pod.pod_info.labels))
        related = _Related(key, numbers, selects(rule.selector, pod_info.labels))
        self._nodes &= counts.eligible
        if _has_single_nodes(cluster, key):
            # Unless its taint excludes it, a lost node counts as an empty domain.
            skips_lost = rule.honor_taints and not cycle.tolerates(UNREACHABLE) and rule.min_domains <= 1
            self._nodes &= ~counts.above((counts.minimum() if skips_lost else 0) + rule.max_skew - 1)
            self._on_nodes.append(related)
        else:
            members = {name: nodes for name, nodes in cluster.domains(key).items() if nodes & counts.eligible}
            if len(members) < rule.min_domains or not members:
                self._nodes = 0
            self._zones.append(_Zones(rule, related, members, dict(counts.by_domain), list(counts.by_node)))

    def _spread(self, zones: _Zones, absence: Absence) -> Iterator[list[NodeSet]]:
        """Some domains stay within maxSkew whatever happens. Otherwise, the emptiest one is always allowed."""
        related, values = zones.related, self._cluster.values(zones.rule.topology_key)
        staying = {name: zones.by_domain.get(name, 0) for name in zones.members}
        for number in node_numbers(related.homes & absence.nodes):
            if zones.by_node[number]:
                staying[values[number] or ""] -= zones.by_node[number]
        lowest, moving, leaving = min(staying.values()), related.moving(absence), absence.more * related.most
        if zones.rule.min_domains > 1:  # With one domain less, the minimum may count as 0.
            yield list(zones.members.values())
            return
        limit = max(lowest - leaving, 0) + zones.rule.max_skew - 1
        yield [union(zones.members[name] for name, count in staying.items() if count + moving <= limit)]
        yield [zones.members[name] for name, count in staying.items() if count - leaving <= lowest + moving]

    def _domains(self, key: str, nodes: NodeSet) -> list[NodeSet]:
        values, domains = self._cluster.values(key), self._cluster.domains(key)
        names = {values[number] for number in node_numbers(nodes)}
        return [domains[name] for name in names if name is not None]


def reach(cycle: CycleState) -> NodeSet:
    """Return the nodes that the pod could get if no other pod existed, or more."""
    cluster = cycle.cluster
    if cycle.profile.disabled_filters:
        return cluster.all_nodes
    nodes = cycle.selected_nodes & ~cycle.untolerated_nodes
    for claim in cluster.storage.claims_of(cycle.pod_info):
        if claim.bound and (volume := cluster.storage.volumes.get(claim.volume)):
            nodes &= reachable_nodes(cluster, volume)
    return nodes


def _is_bounded(scheduler: Scheduler, cycle: CycleState) -> bool:
    """Pods also compete for devices, disks and unbound volumes, and no bound here counts these."""
    cluster, pod_info = cycle.cluster, cycle.pod_info
    if cycle.profile is UNKNOWN_PROFILE or scheduler.waiting_reason(cycle):
        return False
    if pod_info.resource_claims or any(volume.disk or volume.ephemeral for volume in pod_info.volumes):
        return False
    if not all(claim.bound for claim in cluster.storage.claims_of(pod_info)):
        return False
    return not inter_pod_affinity.filter_nodes(cycle, 0).missing


def _open_nodes(cycle: CycleState) -> NodeSet:
    """Return the nodes on which the pod would start now, apart from affinity and spread."""
    cluster, profile = cycle.cluster, cycle.profile
    alone = CycleState(
        cycle.pod_info, cluster, profile._replace(disabled_filters=profile.disabled_filters | _BETWEEN_PODS)
    )
    nodes = check_startup(cycle, find_feasible_nodes(alone)).feasible & ~cluster.lost
    if cycle.pod_info.claim_names:
        nodes &= ~union(cluster.lacking_drivers.values())
    return nodes & ~union(cycle.cached(kubelet_rejections).values())


def _anchors(cycle: CycleState) -> Iterator[tuple[str, NodeSet]]:
    """Yield the key of each required affinity term, and the nodes with a pod that satisfies all terms."""
    cluster, terms = cycle.cluster, cycle.pod_info.affinity
    if terms:
        matcher = cluster.matcher(terms)
        pods = cluster.pods.with_labels(matcher.index_labels)
        nodes = node_set(number for pod, number in pods if matcher.matches(pod) and not pod.terminating)
        yield from ((term.topology_key, nodes) for term in terms)


def _apart(cycle: CycleState) -> Iterator[_Related]:
    """Yield the pods that the pod avoids, and those that avoid it. One entry covers replicas that avoid each other."""
    cluster, pod_info = cycle.cluster, cycle.pod_info
    avoiding = {entry.term: counts for entry, counts in cluster.anti_affinity_terms.selecting(pod_info)}
    terms: dict[PodTerm, None] = dict.fromkeys((*pod_info.anti_affinity, *avoiding))
    for term in terms:
        pods, has_self = {}, term in avoiding and term in pod_info.anti_affinity
        if term in pod_info.anti_affinity:
            matcher = cluster.matcher([term])
            pods = {
                pod: number for pod, number in cluster.pods.with_labels(matcher.index_labels) if matcher.matches(pod)
            }
            has_self = has_self or matcher.selects(pod_info)
        for number in node_numbers(avoiding[term].occupied if term in avoiding else 0):
            pods.update((pod, number) for pod in cluster.pods.by_node[number] if term in pod.pod_info.anti_affinity)
        yield _Related(term.topology_key, pods.values(), has_self)


def _sharing_limits(cycle: CycleState) -> Iterator[_Related]:
    """Yield the pods that can take a host port of the pod, or the last volume that a node may attach."""
    cluster, pod_info = cycle.cluster, cycle.pod_info
    if pod_info.ports:
        yield _Related(NODE_NAME, (number for pod, number in cluster.pods if pod.pod_info.ports), True)
    if pod_info.claim_names and cluster.storage.limits:
        yield _Related(NODE_NAME, (number for pod, number in cluster.pods if pod.pod_info.claim_names), True)


def _has_single_nodes(cluster: Cluster, key: str) -> bool:
    return len(cluster.domains(key)) == node_count(cluster.having(key))
