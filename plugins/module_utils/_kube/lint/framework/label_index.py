# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Look up pods by namespace and label selector."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Generic, NamedTuple, Optional, TypeVar

from ...api.selectors import Selector, selects
from .objects import Object, Workload


class Labeled(NamedTuple):
    """An object with its labels, such as a pod that is already in the cluster."""

    namespace: str
    labels: Mapping[str, str]
    value: Object


Pod = TypeVar("Pod", Workload, Labeled)


class LabelIndex(Generic[Pod]):
    """A query scans only the pods with the rarest label of its selector, and its result is cached."""

    def __init__(self, pods: Iterable[Pod]) -> None:
        self._by_namespace: dict[str, list[Pod]] = {}
        self._by_label: dict[tuple[str, str, str], list[Pod]] = {}
        self._selected: dict[tuple[str, Selector], list[Pod]] = {}
        self._values: dict[tuple[str, Selector, str], tuple[list[str], dict[Optional[str], Pod]]] = {}
        for pod in pods:
            self._by_namespace.setdefault(pod.namespace, []).append(pod)
            for key, value in pod.labels.items():
                self._by_label.setdefault((pod.namespace, key, value), []).append(pod)
        self.namespaces = sorted(self._by_namespace)

    def select(self, namespace: str, selector: Selector) -> list[Pod]:
        """Return the matching pods of a namespace, in input order."""
        if (namespace, selector) not in self._selected:
            pods = self._by_namespace.get(namespace, [])
            for key, operator, values in selector or ():
                if operator in ("In", "=") and len(values) == 1:
                    pods = min(pods, self._by_label.get((namespace, key, values[0]), []), key=len)
            self._selected[namespace, selector] = [pod for pod in pods if selects(selector, pod.labels)]
        return self._selected[namespace, selector]

    def values(self, namespace: str, selector: Selector, key: str) -> tuple[list[str], dict[Optional[str], Pod]]:
        """Return the sorted values of a label among the matching pods, and the first pod with each (None: unset)."""
        query = (namespace, selector, key)
        if query not in self._values:
            first = {pod.labels.get(key): pod for pod in reversed(self.select(namespace, selector))}
            self._values[query] = sorted(value for value in first if value is not None), first
        return self._values[query]

    def missing_one_label(self, namespace: str, selector: Selector) -> Optional[tuple[Pod, str]]:
        """Return a pod that matches except for one unset label, which it may get at run time, and that label."""
        for requirement in selector or ():
            rest = tuple(each for each in selector or () if each is not requirement)
            if rest and (pod := self.values(namespace, rest, requirement.key)[1].get(None)):
                return pod, requirement.key
        return None
