# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodeUnschedulable: a cordoned node takes only pods that tolerate its taint (KK plugins/nodeunschedulable)."""

from __future__ import annotations

from ...api.objects import NO_SCHEDULE, Taint
from ..ask import CycleState
from ..cluster.node_set import NodeSet
from ..framework import SUCCESS, FilterPlugin, FilterResult, unschedulable

REASON = "node(s) were unschedulable"
CORDON = Taint("node.kubernetes.io/unschedulable", "", NO_SCHEDULE)


def judge(ask: CycleState, nodes: NodeSet) -> FilterResult:
    cordoned = nodes & ask.cluster.cordoned
    return unschedulable(REASON, cordoned) if cordoned and not ask.tolerates(CORDON) else SUCCESS


CHECK = FilterPlugin("NodeUnschedulable", judge)
