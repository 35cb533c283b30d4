# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodePorts: the host ports of the pod must be free (plugins/nodeports)."""

from __future__ import annotations

from ...api.objects import HostPort
from ..cluster.node_set import NodeSet, node_numbers, node_set, union
from ..framework import SUCCESS, CycleState, FilterPlugin, FilterResult, Status, unschedulable

REASON = "node(s) didn't have free ports for the requested pod ports"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    conflicts = nodes & union(map(cycle.cluster.using_port, cycle.pod_info.ports))
    if conflicts and cycle.victims:
        conflicts = node_set(number for number in node_numbers(conflicts) if _conflicts_in_preemption(cycle, number))
    return unschedulable(Status(REASON, conflicts, resolvable=conflicts)) if conflicts else SUCCESS


def _conflicts_in_preemption(cycle: CycleState, number: int) -> bool:
    """Upstream keeps a set of ports, so a victim also frees one that it shares with a pod that cannot be preempted."""
    freed = {_key(port) for pod in cycle.victims for port in pod.pod_info.ports}
    used = [
        _key(port)
        for pod in cycle.cluster.pods.by_node[number]
        for port in pod.pod_info.ports
        if _key(port) not in freed or pod.pod_info.priority < cycle.pod_info.priority
    ]
    return any(
        (protocol, port) == (wanted.protocol, wanted.number) and (wanted.is_wildcard or address in ("", wanted.address))
        for wanted in cycle.pod_info.ports
        for protocol, port, address in used
    )


def _key(port: HostPort) -> tuple[str, int, str]:
    return port.protocol, port.number, port.bound_address


FILTER = FilterPlugin("NodePorts", filter_nodes)
