# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the pods of a cluster by node, name and label."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Optional

from .pod import Pod

Label = Optional[tuple[str, str]]
"""A key and a value, or None, which every pod matches."""


class PodIndex:
    """The pods with their node numbers, in the order in which they were added."""

    def __init__(self, node_count: int) -> None:
        self.by_node: list[dict[Pod, None]] = [{} for _number in range(node_count)]
        self.by_name: dict[tuple[str, str], tuple[Pod, int]] = {}
        self.namespaces: dict[str, int] = {}
        self._by_label: dict[Label, dict[Pod, int]] = defaultdict(dict)

    def __iter__(self) -> Iterator[tuple[Pod, int]]:
        return iter(self._by_label[None].items())

    def add(self, pod: Pod, number: int) -> None:
        self.by_node[number][pod] = None
        self.by_name[pod.namespace, pod.name] = pod, number
        self.namespaces[pod.namespace] = self.namespaces.get(pod.namespace, 0) + 1
        for label in (None, *pod.pod_info.labels.items()):
            self._by_label[label][pod] = number

    def remove(self, pod: Pod, number: int) -> None:
        del self.by_node[number][pod]
        self.by_name.pop((pod.namespace, pod.name), None)
        self.namespaces[pod.namespace] -= 1
        if not self.namespaces[pod.namespace]:
            del self.namespaces[pod.namespace]
        for label in (None, *pod.pod_info.labels.items()):
            del self._by_label[label][pod]

    def node_of(self, pod: Pod) -> Optional[int]:
        """Return the node number of a pod, or None if it is not placed."""
        return self._by_label[None].get(pod)

    def with_labels(self, labels: Sequence[Label]) -> Iterator[tuple[Pod, int]]:
        """Yield the pods that have one of the labels."""
        for label in labels:
            yield from self._by_label.get(label, {}).items()
