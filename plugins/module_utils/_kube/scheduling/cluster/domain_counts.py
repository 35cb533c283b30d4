# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count matching pods by topology domain. A domain is a value of a node label."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional

from ...api.selectors import Selector, selects
from .node_index import NodeIndex
from .node_set import NodeSet, union
from .pod import Pod, PodInfo
from .pod_index import Label

MAX_CACHED_MATCHES = 4096


class DomainCounts:
    """The number of pods in each domain. `occupied` has the nodes of the domains with at least one pod."""

    def __init__(self, nodes: NodeIndex, topology_key: str) -> None:
        self._domains = nodes.domains(topology_key)
        self._values = nodes.values(topology_key)
        self.by_domain: dict[str, int] = {}
        self.occupied: NodeSet = 0

    def add(self, number: int, delta: int) -> None:
        """Change the count of a node's domain, if the node has the topology key."""
        domain = self._values[number]
        if domain is not None:
            old = self.by_domain.pop(domain, 0)
            if old + delta:
                self.by_domain[domain] = old + delta
            self._reindex(self._domains[domain], old, old + delta)

    def _reindex(self, nodes: NodeSet, old: int, new: int) -> None:
        if (old > 0) != (new > 0):
            self.occupied ^= nodes


class SpreadCounts(DomainCounts):
    """The counts of a spread constraint. Only pods on eligible nodes count, and only domains with such a node."""

    def __init__(self, nodes: NodeIndex, topology_key: str, eligible: NodeSet) -> None:
        super().__init__(nodes, topology_key)
        self.eligible = eligible
        self.domain_count = sum(1 for members in self._domains.values() if members & eligible)
        self.by_node = [0] * len(self._values)
        self._nodes_by_count = {0: nodes.having(topology_key)}

    def add(self, number: int, delta: int) -> None:
        if self.eligible >> number & 1:
            self.by_node[number] += delta
            super().add(number, delta)

    def minimum(self) -> int:
        """Return the smallest count of an eligible domain, or 0 if there is none."""
        return min((count for count, nodes in self._nodes_by_count.items() if nodes & self.eligible), default=0)

    def above(self, limit: int) -> NodeSet:
        """Return the nodes of the domains with more pods than `limit`."""
        return union(nodes for count, nodes in self._nodes_by_count.items() if count > limit)

    def _reindex(self, nodes: NodeSet, old: int, new: int) -> None:
        self._nodes_by_count[old] ^= nodes
        if not self._nodes_by_count[old]:
            del self._nodes_by_count[old]
        self._nodes_by_count[new] = self._nodes_by_count.get(new, 0) | nodes


class PodMatcher:
    """Matches the pods that all selectors select, each in its namespaces. None means all namespaces."""

    def __init__(
        self, terms: Sequence[tuple[Selector, Optional[frozenset[str]]]], skip_terminating: bool = False
    ) -> None:
        self.index_labels = index_labels(terms[0][0])
        self._terms = terms
        self._skip_terminating = skip_terminating
        self._cache: dict[PodInfo, bool] = {}

    def matches(self, pod: Pod) -> bool:
        """Return whether an existing pod counts."""
        selected = self._cache.get(pod.pod_info)
        if selected is None:
            if len(self._cache) > MAX_CACHED_MATCHES:
                self._cache.clear()
            selected = self._cache[pod.pod_info] = self.selects(pod.pod_info)
        return selected and not (self._skip_terminating and pod.terminating)

    def selects(self, pod_info: PodInfo) -> bool:
        """Return whether the namespace and the labels match."""
        return all(
            (namespaces is None or pod_info.namespace in namespaces) and selects(selector, pod_info.labels)
            for selector, namespaces in self._terms
        )


def index_labels(selector: Selector) -> Sequence[Label]:
    """Return the fewest labels of which every selected pod has one, for a lookup in an index."""
    if selector is None:
        return []
    choices = [[(key, value) for value in values] for key, operator, values in selector if operator in ("In", "=")]
    choices.sort(key=len)
    return list(dict.fromkeys(choices[0])) if choices else [None]
