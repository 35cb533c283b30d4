# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what the playbook rebalance does next, with the plans of `kubectl gate why`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._kube.api.workloads import WORKLOADS, WorkloadKey, kind_named
from .._kube.scheduling.cluster.pod import Pod
from .._kube.scheduling.plans.moves import Move, any_of
from .._kube.scheduling.plans.outcomes import Effort, SearchTooLong
from .._kube.scheduling.plans.room import fewest_moves
from .._kube.scheduling.plans.running import RunningCluster
from .._kube.scheduling.plans.spreading import crowded_replicas, spreading_moves

EXPECTED = "NAMESPACE, or NAMESPACE/KIND/NAME such as shop/deployment/web"
_TOO_LONG = "the search for moves has reached its limit"


class Step(NamedTuple):
    """Moves that belong together. Afterward the `pending` pod, or an equal one, runs on one of the `nodes`."""

    moves: Sequence[Move]
    pending: Optional[Pod] = None
    nodes: Sequence[str] = ()
    keeps_cordons: bool = False  # until that pod has its node

    @property
    def lines(self) -> list[str]:
        purpose = f", so that {self.pending} runs on {any_of(self.nodes)}" if self.pending else ""
        return [f"move {move.text}{purpose}" for move in self.moves]


class Plan(NamedTuple):
    """The steps, each confirmed for the cluster as it is, and why the other problems get none."""

    steps: list[Step]
    unsolved: list[str]


def selected_workloads(running: RunningCluster, names: Sequence[str]) -> list[WorkloadKey]:
    """Return the workloads that the entries of `kube_rebalance` name. Raise InputError if one names nothing."""
    selected: dict[WorkloadKey, None] = {}
    problems = [] if names else [Problem("kube_rebalance", "not set", EXPECTED)]
    for entry in names:
        namespace, *rest = entry.split("/")
        if len(rest) not in (0, 2):
            problems.append(Problem("kube_rebalance", repr(entry), EXPECTED))
        elif not namespace or not running.document("Namespace", "", namespace):
            problems.append(Problem("kube_rebalance", f"there is no namespace {namespace!r}", EXPECTED))
        elif not rest:
            selected.update(dict.fromkeys(sorted(key for key in running.workloads if key[1] == namespace)))
        else:
            key = kind_named(rest[0]), namespace, rest[1]
            is_scaled_down = key[0] in WORKLOADS and key[0] not in ("Pod", "ReplicaSet") and running.document(*key)
            if key in running.workloads:
                selected[key] = None
            elif not is_scaled_down:
                problems.append(Problem("kube_rebalance", f"{entry!r} is no workload with pods", EXPECTED))
    if problems:
        raise InputError(problems)
    return list(selected)


def make_plan(
    running: RunningCluster, workloads: Sequence[WorkloadKey], with_only_replicas: bool, *, first: bool
) -> Plan:
    """Return the steps for Pending pods, and then those that spread replicas. With `first`, stop after one step."""
    plan = Plan([], [])
    for result in _results(running, workloads, with_only_replicas, limit=1 if first else None):
        if isinstance(result, str):
            plan.unsolved.append(result)
            continue
        plan.steps.append(result)
        if first:
            break
    return plan


def _results(
    running: RunningCluster, workloads: Sequence[WorkloadKey], with_only_replicas: bool, limit: Optional[int]
) -> Iterator[Step | str]:
    for workload in workloads:
        pending = (running.successor(pod) for pod in running.workloads[workload] if not pod.node_name)
        for pod in {pod.pod_info: pod for pod in pending}.values():
            yield _make_room(running, pod, with_only_replicas)
    for workload in workloads:
        if workload[0] not in ("DaemonSet", "Job", "Pod"):
            yield from _spread(running, workload, limit)


def _make_room(running: RunningCluster, pod: Pod, with_only_replicas: bool) -> Step | str:
    result, hint = running.attempt(pod), f"see kubectl gate why {pod.name} -n {pod.namespace}"
    needs_no_move = result.fit.feasible or result.fit.unknown or running.scheduler.failure(result).preemption
    if needs_no_move or not running.is_tried(pod.pod_info):
        return f"{pod} is Pending, but not for lack of room; {hint}"
    try:
        effort = Effort()
        found = fewest_moves(running, pod, effort, with_only_replicas=False)
        risky = None if found else fewest_moves(running, pod, effort, with_only_replicas=True)
    except SearchTooLong:
        return f"{pod} stays Pending: {_TOO_LONG}"
    if risky and not with_only_replicas:
        single = ", ".join(str(move.pod) for move in risky.moves if move.is_only_replica)
        return f"{pod} stays Pending: to move the only replica {single}, add -e kube_rebalance_only_replica=true"
    if confirmed := found or risky:
        return Step(confirmed.moves, pod, confirmed.nodes, confirmed.keeps_cordons)
    return f"{pod} stays Pending: no move is certain to make room; {hint}"


def _spread(running: RunningCluster, workload: WorkloadKey, limit: Optional[int]) -> Iterator[Step | str]:
    name = "{} {}/{}".format(*workload)
    try:
        moves = spreading_moves(running, workload, limit)
    except SearchTooLong:
        yield f"{name} is not checked: {_TOO_LONG}"
        return
    yield from (Step([move]) for move in moves)
    crowded = None if moves else next(crowded_replicas(running, running.workloads[workload]), None)
    if crowded:
        reason = running.stays_because(crowded[0])
        yield f"{name} stays uneven: " + (
            f"{crowded[0]} {reason}" if reason else "no better node is certain to take a pod"
        )
