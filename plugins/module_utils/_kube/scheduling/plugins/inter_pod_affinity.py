# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""InterPodAffinity: the affinity and anti-affinity of the incoming and the existing pods (plugins/interpodaffinity)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ...api.objects import PodTerm
from ...api.selectors import selects
from ..cluster.domain_counts import DomainCounts, index_labels
from ..cluster.node_set import NodeSet
from ..framework import (
    MAX_NODE_SCORE,
    SUCCESS,
    CycleState,
    FilterPlugin,
    FilterResult,
    PluginScores,
    ScorePlugin,
    Status,
    unschedulable,
)

REASON_AFFINITY = "node(s) didn't match pod affinity rules"
REASON_ANTI_AFFINITY = "node(s) didn't match pod anti-affinity rules"
REASON_EXISTING = "node(s) didn't satisfy existing pods anti-affinity rules"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    """Report the first failure of each node: affinity, anti-affinity, then the anti-affinity of existing pods."""
    missing = _missing_namespaces(cycle)
    unmatched = nodes & ~_affinity_nodes(cycle) if cycle.pod_info.affinity and not missing else 0
    nodes &= ~unmatched
    avoided = blocked = 0
    for term in cycle.pod_info.anti_affinity:
        avoided |= nodes & cycle.cluster.affinity_counts([term], term.topology_key).occupied
    nodes &= ~avoided
    for _term, counts in cycle.cluster.anti_affinity_terms.selecting(cycle.pod_info):
        blocked |= nodes & counts.occupied
    if not (unmatched or avoided or blocked or missing):
        return SUCCESS
    result = unschedulable(
        Status(REASON_AFFINITY, unmatched),
        Status(REASON_ANTI_AFFINITY, avoided, resolvable=avoided),
        Status(REASON_EXISTING, blocked, resolvable=blocked),
    )
    return result._replace(unknown=nodes & ~blocked, missing=missing) if missing else result


def _missing_namespaces(cycle: CycleState) -> list[str]:
    """Return the namespaces whose unknown labels decide whether a required term selects a pod."""
    cluster, pod_info = cycle.cluster, cycle.pod_info
    names = {pod_info.namespace} if cluster.anti_affinity_terms.is_undecided(pod_info) else set()
    for term in (*pod_info.affinity, *pod_info.anti_affinity):
        if not term.namespace_selector:
            continue
        for namespace in {pod_info.namespace, *cluster.pods.namespaces}:
            if cluster.namespaces.is_undecided(term, namespace) and _selects_any_pod(cycle, term, namespace):
                names.add(namespace)
    return [f"Namespace {name}" for name in sorted(names)]


def _selects_any_pod(cycle: CycleState, term: PodTerm, namespace: str) -> bool:
    if namespace == cycle.pod_info.namespace and selects(term.selector, cycle.pod_info.labels):
        return True
    existing = cycle.cluster.pods.with_labels(index_labels(term.selector))
    return any(pod.namespace == namespace and selects(term.selector, pod.pod_info.labels) for pod, _number in existing)


def _affinity_nodes(cycle: CycleState) -> NodeSet:
    """Return the nodes that satisfy the required affinity (satisfyPodAffinity).

    An existing pod counts only if it matches all terms. If there is none, a pod that matches its own terms can be
    the first on any node that has all topology keys.
    """
    cluster, terms = cycle.cluster, cycle.pod_info.affinity
    labeled = occupied = cluster.all_nodes
    is_first = True
    for term in terms:
        counts = cluster.affinity_counts(terms, term.topology_key)
        labeled &= cluster.having(term.topology_key)
        occupied &= counts.occupied
        is_first = is_first and not counts.by_domain
    return labeled if is_first and cluster.matcher(terms).selects(cycle.pod_info) else labeled & occupied


def score(cycle: CycleState, numbers: Sequence[int]) -> PluginScores:
    """Add up the weights of the matching pods in the domains of each node. Skip if no term matches a pod."""
    by_key: dict[str, dict[str, int]] = {}
    for weight, term, counts in _scored_terms(cycle):
        if weight and counts.by_domain:
            by_domain = by_key.setdefault(term.topology_key, {})
            for domain, count in counts.by_domain.items():
                by_domain[domain] = by_domain.get(domain, 0) + weight * count
    if not by_key:
        return None
    totals = [0] * len(numbers)
    for key, by_domain in by_key.items():
        domains = cycle.cluster.values(key)
        totals = [total + by_domain.get(domains[number] or "", 0) for total, number in zip(totals, numbers)]
    return totals


def _scored_terms(cycle: CycleState) -> Iterator[tuple[int, PodTerm, DomainCounts]]:
    pod_info, cluster, profile = cycle.pod_info, cycle.cluster, cycle.profile
    for sign, terms in ((1, pod_info.preferred_affinity), (-1, pod_info.preferred_anti_affinity)):
        for weight, term in terms:
            yield sign * weight, term, cluster.affinity_counts([term], term.topology_key)
    if pod_info.preferred_affinity or pod_info.preferred_anti_affinity or not profile.ignore_existing_preferences:
        for entry, counts in cluster.scored_terms.selecting(pod_info):
            yield profile.hard_pod_affinity_weight if entry.weight is None else entry.weight, entry.term, counts


def normalize(scores: list[int]) -> list[int]:
    lowest, highest = min(scores), max(scores)
    if lowest == highest:
        return [0] * len(scores)
    return [int(MAX_NODE_SCORE * (float(raw - lowest) / float(highest - lowest))) for raw in scores]


FILTER = FilterPlugin("InterPodAffinity", filter_nodes)
SCORE = ScorePlugin("InterPodAffinity", 2, score, normalize)
