# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the affinity terms of existing pods that select an incoming pod, and the namespaces of a term."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, Optional

from ...api.objects import NAMESPACE_NAME, PodTerm, mapping, string_map
from ...api.selectors import EVERYTHING, selects
from ...api.versions import FeatureGates
from .domain_counts import DomainCounts, index_labels
from .node_index import NodeIndex
from .pod import PodInfo
from .pod_index import Label
from .snapshot import Snapshot


class Namespaces:
    """The labels of the namespaces, as far as the snapshot contains them."""

    def __init__(self, snapshot: Snapshot, gates: FeatureGates) -> None:
        self._complete = snapshot.is_complete("Namespace")
        self._labels = {
            name: string_map(mapping(document.get("metadata")).get("labels"))
            for name, document in snapshot.by_name("Namespace").items()
        }
        # In 1.34 to 1.36, a selector with only exclusions matches all namespaces (kubernetes/kubernetes#141526).
        is_fixed = gates.has("namespace exclusions apply again")
        self._ignores_exclusions = gates.has("namespace exclusions match all") and not is_fixed

    def labels(self, namespace: str) -> Mapping[str, str]:
        """Return the labels of a namespace. An unknown namespace has at least the label with its name."""
        return self._labels.get(namespace, {} if self._complete else {NAMESPACE_NAME: namespace})

    def selected_by(self, term: PodTerm, in_use: Iterable[str]) -> Optional[frozenset[str]]:
        """Return the namespaces of a term of the incoming pod, or None for all (mergeAffinityTermNamespaces)."""
        selector = term.namespace_selector
        if selector is None:
            return term.namespaces
        only_excludes = all(entry.operator in ("NotIn", "DoesNotExist") for entry in selector)
        if selector == EVERYTHING or (only_excludes and self._ignores_exclusions):
            return None
        names = self._labels if self._complete else [*self._labels, *in_use]
        return term.namespaces | {name for name in names if selects(selector, self.labels(name))}

    def is_undecided(self, term: PodTerm, namespace: str) -> bool:
        """Return whether unknown labels decide if the term applies to the namespace."""
        if self._complete or namespace in term.namespaces or namespace in self._labels:
            return False
        selector = term.namespace_selector or ()
        by_name = tuple(entry for entry in selector if entry.key == NAMESPACE_NAME)
        return len(by_name) < len(selector) and selects(by_name, self.labels(namespace))


class IndexedTerm(NamedTuple):
    """A term of existing pods. The weight is None for a required term, and negative for anti-affinity."""

    term: PodTerm
    weight: Optional[int]


class AffinityTermIndex:
    """The domains of the pods that have each term, indexed by a label that the term requires."""

    def __init__(self, nodes: NodeIndex, namespaces: Namespaces) -> None:
        self._nodes = nodes
        self._namespaces = namespaces
        self._counts: dict[IndexedTerm, DomainCounts] = {}
        self._by_label: dict[Label, list[IndexedTerm]] = {}

    def add(self, term: PodTerm, number: int, delta: int, weight: Optional[int] = None) -> None:
        """Change the number of pods with this term on a node."""
        entry = IndexedTerm(term, weight)
        counts = self._counts.get(entry)
        if counts is None:
            counts = self._counts[entry] = DomainCounts(self._nodes, term.topology_key)
            for label in index_labels(term.selector):
                self._by_label.setdefault(label, []).append(entry)
        counts.add(number, delta)

    def selecting(self, pod_info: PodInfo) -> Iterator[tuple[IndexedTerm, DomainCounts]]:
        """Yield the terms that select a pod, with the domains of their pods (AffinityTerm.Matches)."""
        namespace = pod_info.namespace
        for entry in self._matching(pod_info.labels):
            term = entry.term
            if namespace in term.namespaces or selects(term.namespace_selector, self._namespaces.labels(namespace)):
                yield entry, self._counts[entry]

    def is_undecided(self, pod_info: PodInfo) -> bool:
        """Return whether unknown labels of its namespace decide if a term selects the pod."""
        entries = self._matching(pod_info.labels)
        return any(self._namespaces.is_undecided(entry.term, pod_info.namespace) for entry in entries)

    def _matching(self, labels: Mapping[str, str]) -> Iterator[IndexedTerm]:
        for label in (None, *labels.items()):
            for entry in self._by_label.get(label, ()):
                if selects(entry.term.selector, labels):
                    yield entry
