# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The amounts of one resource on all nodes."""

from __future__ import annotations

from bisect import bisect_left, insort

from .node_set import NodeSet, group_nodes, union

MAX_CACHED_QUERIES = 32


class Column:
    """An amount for each node. A query costs the number of distinct amounts, and cached results stay up to date."""

    def __init__(self, amounts: list[int]) -> None:
        self.amounts = amounts
        self._nodes = group_nodes(enumerate(amounts))
        self._sorted = sorted(self._nodes)
        self._all_nodes = (1 << len(amounts)) - 1
        self._below: dict[int, NodeSet] = {}

    def below(self, amount: int) -> NodeSet:
        """Return the nodes that have less than `amount`."""
        if amount not in self._below:
            if len(self._below) >= MAX_CACHED_QUERIES:
                self._below.clear()
            position = bisect_left(self._sorted, amount)
            if position * 2 <= len(self._sorted):  # visit the smaller half
                self._below[amount] = union(map(self._nodes.__getitem__, self._sorted[:position]))
            else:
                self._below[amount] = self._all_nodes ^ union(map(self._nodes.__getitem__, self._sorted[position:]))
        return self._below[amount]

    def add(self, number: int, delta: int) -> None:
        """Change the amount of one node."""
        if not delta:
            return
        old = self.amounts[number]
        new = self.amounts[number] = old + delta
        node = 1 << number
        self._nodes[old] ^= node
        if not self._nodes[old]:
            del self._nodes[old]
            del self._sorted[bisect_left(self._sorted, old)]
        if new not in self._nodes:
            insort(self._sorted, new)
        self._nodes[new] = self._nodes.get(new, 0) | node
        for amount, nodes in self._below.items():
            if (old < amount) != (new < amount):
                self._below[amount] = nodes ^ node
