# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `survive` without manifests: what each node holds, what its loss means, and whether it is spare."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.text import plural
from ....module_utils._kube.api.objects import HOSTNAME
from ....module_utils._kube.results.capacity import NOT_CHECKED, Capacity, NodeCapacity, Outage, loss_text
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.schedule import NO, UNKNOWN, YES
from ....module_utils._kube.scheduling.cluster.cache import Cluster
from ....module_utils._kube.scheduling.cluster.node_set import node_count
from ....module_utils._kube.scheduling.cluster.pod import is_terminal
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ....module_utils._kube.scheduling.plans.removals import TIGHT, Objection, Removals, one_or_count
from ....module_utils._kube.scheduling.results.scheduler import Scheduler
from ....module_utils._kube.scheduling.scaling.usage import Usage, Usages
from ....module_utils._kube.scheduling.simulation.queue import Queue
from ....module_utils._kube.scheduling.simulation.successors import Owners, Reason
from ....module_utils._kube.scheduling.simulation.survival import Survival, settled, without_nodes
from ..request.options import GateOptions
from ..request.request import Request
from .other_workloads import rejected_workloads, unknown_loss_findings
from .outages import Services

_UNLABELED = "not checked: it lacks the label"
MIN_CHECKED = 10  # the emptiest workers
# In simulated pods. Beyond the first limit, only the `MIN_CHECKED` get an answer, unless the user asks for all.
USUAL_EFFORT, MAX_EFFORT = 6_000, 150_000
TOGETHER_EFFORT = 2_500  # for the search for nodes that can be removed together


class _Loss(NamedTuple):
    """What the rows of the nodes of one loss share."""

    lost_nodes: Sequence[str]
    survives: str
    phrases: list[str]
    stranded: list[str]
    is_tight: bool
    outages: list[Outage]
    stops_control_plane: bool


def with_capacity(result: GateResult, request: Request) -> GateResult:
    """Add the capacity to a result that has the losses of `survive`. Raise InputError if the pods are unknown."""
    options, snapshot, key = request.options, request.snapshot, request.options.schedule.survive_key
    count = options.schedule.survive or 1
    if not snapshot.is_complete("Pod"):
        raise InputError([Problem("survive", "the snapshot has no pods", "the pods of a cluster, or manifests")])
    scheduler = Scheduler(snapshot, (), request.manifests.gates, request.cluster.profiles if request.cluster else None)
    cluster, removed = scheduler.cluster, options.drain if options.drain_remove else []
    owners = Owners(cluster, rejected_workloads(request))
    # A policy may have added the losses of single nodes.
    losses = [each for each in result.survival if len(each.lost) == count and each.lost[0] in cluster.domains(key)]
    names = sorted(set(cluster.names).difference(removed), key=_with_aligned_numbers)
    gone, alive = cluster.with_names(removed), [name for name in names if not _is_down(cluster, name)]
    with settled(scheduler, owners, gone) as dead, without_nodes(Queue(scheduler, owners), gone, deleted=True) as after:
        stranded, services = sorted(map(str, after.pending)), Services(cluster, owners, dead.late)
        rows = sorted((_loss(cluster, services, loss) for loss in losses), key=_severity)
        worst = {name: row for row in rows for name in row.lost_nodes}
        usages = Usages(cluster)
        nodes = {name: _node(cluster, name, key, worst.get(name), usages.of([name])) for name in names}
        total = usages.of(alive)
        capacity = Capacity(count, key, total.cpu_percent, total.memory_percent, [], removed, stranded)
        capacity = capacity._replace(devices=usages.devices, kinds=usages.by_kind(alive))

    removals = Removals(scheduler, owners, losses, key, removed)
    emptiest = sorted(names, key=lambda name: max(nodes[name].cpu_percent, nodes[name].memory_percent))
    objections = _objections(removals, emptiest, options)
    for name, objection in objections.items():
        answer = YES if objection is None else NO if objection.is_certain else UNKNOWN
        nodes[name] = nodes[name]._replace(can_go=answer, reason=objection.reason if objection else "")
    removable, refusal = _together(removals, [name for name in emptiest if nodes[name].can_go == YES], options)
    command = _command(options, [*removed, *removable]) if removable else ""
    counted = "" if options.cluster.live else _counted(snapshot)
    capacity = capacity._replace(nodes=list(nodes.values()), removable=removable, command=command, counted=counted)
    capacity = capacity._replace(refusal=refusal)
    return result._replace(capacity=capacity).with_findings(unknown_loss_findings(losses))


def _with_aligned_numbers(name: str) -> str:
    """So that node-9 comes before node-10."""
    return re.sub(r"\d+", lambda digits: digits[0].zfill(10), name)


def _is_down(cluster: Cluster, name: str) -> bool:
    return bool(cluster.unreachable >> cluster.number[name] & 1)


def _counted(snapshot: Snapshot) -> str:
    """Only the gate's snapshot shows that it has all namespaces. `kubectl cluster-info dump` saves two."""
    if snapshot.header or snapshot.complete:
        return ""
    namespaces = [namespaced_name(pod)[0] for pod in snapshot.of("Pod") if not is_terminal(pod)]
    return f"{plural(len(namespaces), 'pod')} of {plural(len(set(namespaces)), 'namespace')}"


def _severity(loss: _Loss) -> tuple[int, ...]:
    harm = loss.outages[0].harm if loss.outages else 0
    return (
        loss.stops_control_plane,
        loss.survives == NO,
        loss.survives == UNKNOWN,
        harm,
        len(loss.stranded),
        loss.is_tight,
    )


def _control_plane_left(cluster: Cluster, loss: Survival) -> float:
    """Return the share of the control plane nodes that still respond, or 1 if the loss takes none of them."""
    lost = cluster.with_names(loss.lost_nodes) & cluster.control_plane
    if not lost:
        return 1
    members = cluster.control_plane & ~cluster.deleted
    return node_count(members & ~lost & ~cluster.unreachable) / node_count(members)


def _loss(cluster: Cluster, services: Services, loss: Survival) -> _Loss:
    bare = sorted(str(pod) for pod in loss.fates if pod.reason is Reason.NO_CONTROLLER)
    stranded = [*(str(pod) for pod in loss.unplaced if not pod.is_unknown), *bare]
    unlucky = {str(pod) for pods in loss.by_order for pod in pods} if loss.is_tight else set()
    by_luck = [pod for pod in loss.unplaced if str(pod) in unlucky]
    outages = services.outages(loss.lost_nodes, (pod for pod in loss.fates if pod not in by_luck))
    phrases = [f"{TIGHT}{one_or_count(unlucky)} may get no node"] if unlucky else []
    left = _control_plane_left(cluster, loss)
    if left == 0:  # Then nothing recreates any pod.
        return _Loss(loss.lost_nodes, NO, ["the control plane stops"], stranded, False, [], True)
    is_down = all(_is_down(cluster, name) for name in loss.lost_nodes)
    risks_quorum = left <= 0.5 and not is_down  # No snapshot shows whether etcd runs on other hosts.
    phrases += ["etcd may lose its quorum"] if risks_quorum else []
    survives = NO if stranded else UNKNOWN if risks_quorum or loss.unplaced else YES
    return _Loss(loss.lost_nodes, survives, phrases, stranded, loss.is_tight, outages, False)


def _node(cluster: Cluster, name: str, key: str, loss: _Loss | None, usage: Usage) -> NodeCapacity:
    percentages = usage.cpu_percent, usage.memory_percent
    node = NodeCapacity(name, cluster.values(key)[cluster.number[name]] or "", *percentages, NOT_CHECKED, "", [])
    node = node._replace(devices=usage.devices)
    if loss is None:
        return node._replace(if_it_fails=_UNLABELED, remarks=[_UNLABELED])
    remarks = ["it is down", *loss.phrases] if _is_down(cluster, name) else loss.phrases
    node = node._replace(if_it_fails=loss_text(remarks, loss.outages), remarks=remarks, services=loss.outages)
    return node._replace(survives=loss.survives, stranded=loss.stranded, tight=loss.is_tight)


def _objections(removals: Removals, names: Sequence[str], options: GateOptions) -> Mapping[str, Objection | None]:
    """Return the answer for each node alone, without the nodes for which there is no time."""
    found: dict[str, Objection | None] = {}
    checked = 0
    for number, name in enumerate(names, start=1):
        if objection := removals.plain_objection([name]):
            found[name] = objection
        elif options.is_thorough or removals.effort < (MAX_EFFORT if checked < MIN_CHECKED else USUAL_EFFORT):
            options.schedule.progress(f"checking the removal of node {number} of {len(names)}")
            found[name] = removals.objection([name])
            checked += 1
    return found


def _together(removals: Removals, names: Sequence[str], options: GateOptions) -> tuple[list[str], str]:
    """Return nodes that can be removed together, from those that each can, and the first that cannot join them.

    Another set may be larger. Each try drains all chosen nodes again, so it adds twice as many after a success.
    """
    removals.limit = removals.effort + TOGETHER_EFFORT
    chosen, rest, step = list(names[:1]), names[1:], 1
    refusal = ""
    while rest and removals.effort < removals.limit:
        tried = rest[:step]
        options.schedule.progress(f"checking the removal of {len(chosen) + len(tried)} nodes together")
        objection = removals.objection([*chosen, *tried])
        if objection is None:
            chosen, rest, step, refusal = [*chosen, *tried], rest[step:], 2 * step, ""
        elif len(tried) > 1:
            step = 1
        else:
            rest = rest[1:]
            if objection.is_certain and not refusal:
                refusal = f"{tried[0]}: {objection.reason.removeprefix(TIGHT)}"
    return chosen, refusal


def _command(options: GateOptions, nodes: Sequence[str]) -> str:
    """Return the command that checks a removal on the same cluster. Other ways of access may have credentials."""
    cluster, schedule = options.cluster, options.schedule
    flags: list[tuple[str, object]] = [("--snapshot", path) for path in cluster.snapshot]
    flags += [(f"--{name}", cluster.access.client_options.get(name)) for name in ("kubeconfig", "context")]
    flags += [("--scheduler-config", cluster.scheduler_config), ("--survive", str(schedule.survive))]
    if schedule.survive_key != HOSTNAME:
        flags.append(("--survive-key", schedule.survive_key))
    words = ["kubectl", "gate"] if cluster.snapshot and not cluster.live else ["kubectl", "gate", "--live"]
    words += (word for flag, value in flags if isinstance(value, str) for word in (flag, value))
    words += ["--snapshot-complete"] if cluster.snapshot_complete else []
    return shlex.join([*words, "--drain", ",".join(nodes), "--drain-remove"])
