# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodePorts: the host ports of the pod must be free (plugins/nodeports)."""

from __future__ import annotations

from ..cluster.node_set import NodeSet, union
from ..framework import SUCCESS, CycleState, FilterPlugin, FilterResult, Status, unschedulable

REASON = "node(s) didn't have free ports for the requested pod ports"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    conflicts = nodes & union(map(cycle.cluster.using_port, cycle.pod_info.ports))
    return unschedulable(Status(REASON, conflicts, resolvable=conflicts)) if conflicts else SUCCESS


FILTER = FilterPlugin("NodePorts", filter_nodes)
