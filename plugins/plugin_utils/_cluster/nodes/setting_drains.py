# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the drains that site needs for a setting of the kubelet or containerd."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError
from ..inventory.topology import Topology
from ..topology_fact import as_fact
from .context import NodesContext, nodes_context
from .rehearsal import rehearse_rollout


class DrainPlan(NamedTuple):
    """The hosts to drain, and what people should know about that."""

    lines: list[str]
    hosts: list[str]


def plan_drains(topology: Topology, results: Iterable[Mapping[str, Any]], hosts: Sequence[str]) -> DrainPlan:
    """Rehearse the drains of the hosts in their order, or raise InputError. `results` are those of membership_info."""
    try:
        context = nodes_context(topology, results, ())
    except InputError:  # The same run may be the repair.
        return DrainPlan(["warning: the drains are not rehearsed, because no API server responds"], list(hosts))
    unready = [host for host in hosts if _is_unready_worker(context, host)]
    notes = [f"{host} is not drained while it is NotReady." for host in unready]
    nodes = {host: context.node_name(host) for host in hosts if host not in unready}
    if not nodes:
        return DrainPlan(notes, [])
    rehearsal = rehearse_rollout(context.snapshot(), context.dry_runs(), as_fact(topology), nodes)
    if rehearsal.problems:
        raise InputError(rehearsal.problems)
    return DrainPlan(["The rehearsal of the drains has passed.", *rehearsal.lines, *notes], list(nodes))


def _is_unready_worker(context: NodesContext, host: str) -> bool:
    node = context.node(host)
    return node is not None and not node.ready and host not in (*context.topology.control_plane, *context.topology.etcd)
