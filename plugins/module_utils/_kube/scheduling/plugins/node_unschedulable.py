# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodeUnschedulable: a cordoned node accepts only pods that tolerate its taint (plugins/nodeunschedulable)."""

from __future__ import annotations

from ..cluster.node_index import CORDON
from ..cluster.node_set import NodeSet
from ..framework import SUCCESS, CycleState, FilterPlugin, FilterResult, Status, unschedulable

REASON = "node(s) were unschedulable"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    cordoned = nodes & cycle.cluster.cordoned
    return unschedulable(Status(REASON, cordoned)) if cordoned and not cycle.tolerates(CORDON) else SUCCESS


FILTER = FilterPlugin("NodeUnschedulable", filter_nodes)
