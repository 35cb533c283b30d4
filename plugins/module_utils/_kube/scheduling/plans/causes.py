# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cause that says the most about a pod that fits on no node."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ...._base.text import plural
from ...api.workloads import WorkloadKey
from ..cluster.node import CONTROL_PLANE_KEYS
from ..cluster.node_set import first_numbers, node_count, node_numbers, node_set, union
from ..cluster.pod import Pod
from ..cluster.volume_binder import reachable_nodes
from ..framework import CycleState
from ..results.details import readable_amount, untolerated_taints
from ..results.scheduler import SchedulingResult
from ..scaling.node_kinds import required_labels
from .labels import partners_elsewhere
from .obstacles import Obstacle, listed, obstacles
from .repairs import absent_devices

MAX_OBSTACLES = 2
MAX_EXAMINED = 20  # nodes of each sort, since each node of a large cluster has its own loss to explain


def unmet_everywhere(cycle: CycleState) -> str:
    """Return what the pod asks for and no node has, whatever else runs there, or ""."""
    cluster, pod_info = cycle.cluster, cycle.pod_info
    if not cycle.selected_nodes:
        labels = required_labels(pod_info).items()
        absent = [f"{key}={value}" for key, value in labels if value and not cluster.with_labels({key: value})]
        return f"no node has the label {listed(absent)}" if absent else "no node matches all the labels that it selects"
    if devices := absent_devices(cycle):
        return f"no node offers {listed(devices)}"
    if partners := partners_elsewhere(cycle):
        searched = sorted(set().union(*(term.namespaces for term in pod_info.affinity)))
        place = f"the namespace {listed(searched)}" if searched else "the namespaces that it selects"
        return f"its pod affinity finds no pod in {place}, and does not search that of {listed(partners)}"
    for resource, amount in pod_info.requests.items():
        amounts = cluster.allocatable(resource).amounts
        largest = max(amounts[number] for number in node_numbers(cycle.selected_nodes))
        if amount > largest:
            request, offer = readable_amount(resource, amount), readable_amount(resource, largest, round_down=True)
            return f"it requests {request} {resource}, and no node that it selects has more than {offer}"
    return ""


def most_relevant_first(cycle: CycleState, found: Sequence[Obstacle]) -> list[Obstacle]:
    """Lead with the nodes that the pod selects and that reach its volumes. Few pods are meant for the control plane.

    A node that would be too small even if it were empty says little, so it follows the others.
    """
    cluster, wanted = cycle.cluster, cycle.selected_nodes
    for claim in cluster.storage.claims_of(cycle.pod_info):
        if volume := cluster.storage.volumes.get(claim.volume):
            wanted &= reachable_nodes(cluster, volume)
    too_small = union(cluster.allocatable(name).below(amount) for name, amount in cycle.pod_info.requests.items())

    def rank(obstacle: Obstacle) -> tuple[bool, bool, bool]:
        nodes = cluster.with_names(obstacle.nodes)
        taints = untolerated_taints(cycle, cluster.number[obstacle.nodes[0]]) if obstacle.nodes else []
        return not nodes & wanted, any(taint.key in CONTROL_PLANE_KEYS for taint in taints), not nodes & ~too_small

    return sorted(found, key=rank)


def plain_cause(cycle: CycleState, found: Sequence[Obstacle], unexamined: int = 0) -> str:
    """Return what `kubectl gate why` leads with: what no node has, or else the nodes that come closest."""
    if cause := unmet_everywhere(cycle):
        return f"no node fits, because {cause}"
    ranked = most_relevant_first(cycle, found)
    sentences = [f"On {obstacle.text}" for obstacle in ranked[:MAX_OBSTACLES]]
    if others := unexamined + sum(len(obstacle.nodes) for obstacle in ranked[MAX_OBSTACLES:]):
        sentences.append(f"Other causes rule out {plural(others, 'more node')}")
    return ". ".join(["no node fits", *sentences])


def cause_after_loss(result: SchedulingResult) -> str:
    """Return `plain_cause` for the nodes that remain, or "" if the scheduler has examined none of them."""
    cycle, fit = result.cycle, result.fit
    remaining = union(status.nodes for _plugin, status in fit.failures) & ~cycle.cluster.lost
    sorts = (remaining & fit.resolvable, remaining & cycle.selected_nodes, remaining)
    examined = node_set(number for nodes in sorts for number in first_numbers(nodes, 0, MAX_EXAMINED))
    if not examined or cycle.pod_info.scheduling_gates:
        return ""
    failures = [
        (plugin, status._replace(nodes=status.nodes & examined, resolvable=status.resolvable & examined))
        for plugin, status in fit.failures
    ]
    return plain_cause(cycle, obstacles(cycle, fit._replace(failures=failures)), node_count(remaining & ~examined))


def removal_advice(owners: Mapping[Pod, WorkloadKey], node: str) -> str:
    """Return the advice to take pods off a node. It names their owners, because a deleted pod would come back."""
    names: dict[str, None] = {}
    replacing: dict[str, None] = {}
    for pod, (kind, namespace, name) in owners.items():
        if kind == "DaemonSet":
            names[f"{kind} {namespace}/{name}"] = None
        elif kind == "Node":
            names[f"the static pod {pod}"] = None
        else:
            names[str(pod)] = None
            if kind != "Pod":
                replacing[f"{kind} {namespace}/{name}"] = None
    how = f" (change {listed(replacing)}, because a deleted pod comes back)" if replacing else ""
    return f"remove {listed(names)} from {node}{how}"
