# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""TaintToleration: every NoSchedule and NoExecute taint must be tolerated (KK plugins/tainttoleration)."""

from __future__ import annotations

from ..ask import CycleState
from ..cluster.node_set import NodeSet
from ..framework import FilterPlugin, FilterResult, Status, unschedulable

REASON = "node(s) had untolerated taint(s)"
REASON_WITH_TAINT = "node(s) had untolerated taint {{{key}: {value}}}"


def judge(ask: CycleState, nodes: NodeSet) -> FilterResult:
    """Up to 1.34.1 the reason names the first taint that isn't tolerated, in the node's own order."""
    if ask.gates.has("taint failures are counted without the taint"):
        return unschedulable(REASON, nodes & ask.repelled)
    reasons: dict[str, NodeSet] = {}
    for taint, members in ask.intolerable.items():
        reason = REASON_WITH_TAINT.format(key=taint.key, value=taint.value)
        reasons[reason] = reasons.get(reason, 0) | (members & nodes)
    return FilterResult(tuple(Status(reason, members) for reason, members in reasons.items() if members))


CHECK = FilterPlugin("TaintToleration", judge)
