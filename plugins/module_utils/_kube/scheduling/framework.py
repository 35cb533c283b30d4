# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a check answers, for all nodes at once."""

from __future__ import annotations

from typing import TYPE_CHECKING, Callable, NamedTuple, Optional

from .cluster.node_set import NodeSet

if TYPE_CHECKING:
    from .ask import CycleState


class Status(NamedTuple):
    """The nodes that a check refuses for one reason; on `curable` ones removing pods could help (Unschedulable)."""

    reason: str
    nodes: NodeSet
    curable: NodeSet = 0


class FilterResult(NamedTuple):
    """What one check says of the nodes it was asked about.

    A node may be refused for several reasons. `unknown` nodes are neither refused nor passed: `missing` names the
    objects that would decide.
    """

    refusals: tuple[Status, ...] = ()
    unknown: NodeSet = 0
    missing: tuple[str, ...] = ()

    @property
    def refused(self) -> NodeSet:
        nodes = 0
        for refusal in self.refusals:
            nodes |= refusal.nodes
        return nodes


SUCCESS = FilterResult()


class PreFilterResult(NamedTuple):
    """What a check says before any node is looked at (PreFilter): `rejected`, or `only` some nodes are examined."""

    rejected: str = ""
    only: Optional[NodeSet] = None


ALL_NODES = PreFilterResult()


class FilterPlugin(NamedTuple):
    """One filter plugin: `judge` answers for the nodes still in question, `before` for the pod as a whole."""

    name: str
    judge: Callable[[CycleState, NodeSet], FilterResult]
    before: Optional[Callable[[CycleState], PreFilterResult]] = None


def unschedulable(reason: str, nodes: NodeSet, curable: NodeSet = 0) -> FilterResult:
    """A verdict with one reason, or a pass where no node is refused."""
    return FilterResult((Status(reason, nodes, curable & nodes),)) if nodes else SUCCESS
