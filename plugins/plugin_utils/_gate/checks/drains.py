# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearse the drains of the option `drain`, and report what happens to the pods of the cluster."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._kube.api.findings import BLOCKED, FRAGILE, NOTE, Finding, Subject
from ....module_utils._kube.api.workloads import SCALABLE_KINDS, WorkloadKey
from ....module_utils._kube.lint.rules.loss_not_survived import SUCCESSOR_FIXES
from ....module_utils._kube.results.gate import DrainSummary, GateResult
from ....module_utils._kube.scheduling.plans.autoscaled import lowered_maxima
from ....module_utils._kube.scheduling.plans.idle import idle_without_node
from ....module_utils._kube.scheduling.plans.obstacles import listed
from ....module_utils._kube.scheduling.results.scheduler import Scheduler
from ....module_utils._kube.scheduling.simulation.drains import (
    AffectedPod,
    Drain,
    Outcome,
    in_batches,
    largest_safe_batch,
    rehearse_drains,
)
from ....module_utils._kube.scheduling.simulation.successors import Owners, Reason
from ..policy.evaluation import apply_policy
from ..request.request import Request
from .other_workloads import rejected_workloads

_Words = tuple[str, str, str, str]  # the rule, the certainty, the message and the fix
MAX_NAMED_NODES = 3
_ADD_OBJECTS = "Add it to the snapshot, or use the live cluster."
_API_VERSIONS = {
    **dict.fromkeys(("DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"), "apps/v1"),
    **dict.fromkeys(("Node", "PersistentVolumeClaim", "Pod", "ReplicationController"), "v1"),
    **dict.fromkeys(("CronJob", "Job"), "batch/v1"),
    "HorizontalPodAutoscaler": "autoscaling/v2",
}


def with_drains(result: GateResult, request: Request, today: date) -> GateResult:
    """Add the rehearsal on the cluster as it is, without the manifests. Raise InputError for unknown nodes."""
    options, returns = request.options, not request.options.drain_remove
    snapshot = request.snapshot.with_all_pods()
    scheduler = Scheduler(snapshot, (), request.manifests.gates, request.cluster.profiles if request.cluster else None)
    owners = Owners(scheduler.cluster, rejected_workloads(request))
    rehearse = partial(rehearse_drains, scheduler, returns=returns, owners=owners)
    single = rehearse(in_batches(options.drain, 1))
    if not snapshot.is_complete("Pod"):
        raise InputError([Problem("drain", "the snapshot has no pods", "the pods and disruption budgets of a cluster")])
    batches = in_batches(options.drain, options.drain_batch)
    drains = single if len(batches) == len(single) else rehearse(batches)
    findings = [finding for drain in drains for finding in drain_findings(drain, returns)]
    if not returns:
        message = f"after the removal of {listed(options.drain)}, its next pod would get no node"
        idle = idle_without_node(scheduler, owners, scheduler.cluster.with_names(options.drain))
        fix = "keep a node that it can use, or relax its scheduling constraints"
        findings += (Finding.from_certainty("drain-pod-waits", FRAGILE, _subject(key), message, fix) for key in idle)
        findings += _autoscaler_findings(scheduler, owners, options.drain)
    if not snapshot.is_complete("PodDisruptionBudget"):
        message = "whether a drain hangs is not known without the list of PodDisruptionBudgets"
        findings.append(_unknown(("Node", "", options.drain[0]), message))
    own = GateResult(result.state, result.version, result.namespace, findings=findings)
    largest = largest_safe_batch(scheduler, single, returns=returns, owners=owners)
    summary = DrainSummary(list(options.drain), sum(each.evicted for each in drains), *largest, drains)
    return result._replace(drain=summary).with_findings(apply_policy(request.policy, own, today).findings)


def _autoscaler_findings(scheduler: Scheduler, owners: Owners, nodes: Sequence[str]) -> Iterator[Finding]:
    for maximum, count in lowered_maxima(scheduler, owners, scheduler.cluster.with_names(nodes)):
        message = (
            f"after the removal of {listed(nodes)}, only {count} of its maximum of {maximum.replicas} replicas would "
            "get a node; today all do"
        )
        fix = f"keep more nodes, or lower maxReplicas to {count}"
        yield Finding.from_certainty("drain-pod-waits", FRAGILE, _subject(maximum.autoscaler), message, fix)


def drain_findings(drain: Drain, returns: bool) -> Iterator[Finding]:
    """Yield one finding for all pods of a workload that have the same problem."""
    more = len(drain.nodes) - MAX_NAMED_NODES
    nodes = ", ".join(drain.nodes[:MAX_NAMED_NODES]) + (f" and {more} more" if more > 0 else "")
    groups: dict[AffectedPod, dict[str, None]] = {}
    for pod in drain.affected:
        groups.setdefault(pod._replace(name=""), {})[pod.name] = None
    for pod, names in groups.items():
        yield _finding(pod, f"draining {nodes}", ", ".join(names), returns)


def _finding(pod: AffectedPod, draining: str, pods: str, returns: bool) -> Finding:
    if pod.outcome is Outcome.UNKNOWN:
        message = f"{draining} moves {pods}; whether another node fits is not known without {pod.message}"
        return _unknown(pod.workload, message)
    found = _staying(pod, pods) or _leaving_data(pod, pods) or _displaced(pod, pods) or _pending(pod, pods, returns)
    rule, certainty, message, fix = found
    is_note = pod.reason is Reason.DATA_MAY_STAY
    return Finding.from_certainty(rule, certainty, _subject(pod.workload), f"{draining} {message}", fix, note=is_note)


def _staying(pod: AffectedPod, pods: str) -> _Words | None:
    if pod.outcome is Outcome.BLOCKED:
        cause, fix = _budget_problem(pod)
        return "drain-blocked", BLOCKED, f"hangs at {pods}: {cause}", fix
    if pod.outcome is Outcome.HELD:
        cause, _fix = _budget_problem(pod)
        fix = "its operator may lift the budget once the node is cordoned; if it does not, read the operator's log"
        return "drain-blocked", FRAGILE, f"waits for the operator of {pods}: {cause}", fix
    if pod.outcome is Outcome.SPARED:
        fix = "raise kube_drain_timeout_seconds if it needs longer, or give the Job up with kube_drain_force"
        return "drain-blocked", FRAGILE, f"waits for {pods} to finish; after an eviction, {pod.message}", fix
    if pod.outcome is Outcome.UNREACHABLE:
        fix = "repair the node, or shut it down and add the taint node.kubernetes.io/out-of-service:NoExecute"
        return "drain-blocked", BLOCKED, f"hangs at {pods}: no pod stops on an unreachable node", fix
    return None


def _leaving_data(pod: AffectedPod, pods: str) -> _Words | None:
    if pod.outcome is Outcome.ABANDONED:
        message = f"for good loses the data of the claim {pods}: no other node reaches its volume {pod.volumes[0]}"
        return "drain-loses-data", BLOCKED, message, "copy the data, and delete the claim"
    if pod.reason is Reason.DATA_STAYS:
        fix = "move the data to a volume that other nodes reach, or bind the pod to its node with a nodeSelector"
        return "drain-loses-data", FRAGILE, f"starts {pods} on another node, without the data in {pod.message}", fix
    if pod.reason is Reason.DATA_MAY_STAY:
        message = f"starts {pods} on another node, and the snapshot does not show if it writes to {pod.message}"
        return "drain-loses-data", FRAGILE, message, "save a new snapshot"
    return None


def _displaced(pod: AffectedPod, pods: str) -> _Words | None:
    if pod.outcome is Outcome.LOST or (pod.outcome is Outcome.STUCK and pod.reason is Reason.WEBHOOK):
        cause = f"{pod.preemptor} preempts it, and " if pod.preemptor else ""
        fix = "add capacity on other nodes" if pod.preemptor else "delete the pod first"
        fix = SUCCESSOR_FIXES.get(pod.reason, f"{fix}, or run it in a workload such as a Deployment")
        return "drain-loses-pod", BLOCKED, f"loses {pods}: {cause}{pod.message}", fix
    if pod.outcome is Outcome.PREEMPTED:
        message = f"makes {pod.preemptor} preempt {pods}" + (f", and {pod.message}" if pod.message else "")
        return "drain-preempts", FRAGILE, message, "add capacity on other nodes"
    if pod.outcome is Outcome.RETURNS:
        fix = "remove nodeName, or the toleration that matches node.kubernetes.io/unschedulable"
        return "drain-pod-returns", FRAGILE, f"starts {pods} again on a cordoned node", fix
    return None


def _pending(pod: AffectedPod, pods: str, returns: bool) -> _Words:
    if pod.reason is Reason.NODE_DELETION:
        fix = "delete the Node soon after the drain, or give the spread constraint nodeTaintsPolicy: Honor"
        return "drain-pod-waits", FRAGILE, f"leaves {pods} Pending until the Node is deleted: {pod.message}", fix
    volumes = f", because only a cordoned node reaches the volume {', '.join(pod.volumes)}" if pod.volumes else ""
    if pod.outcome is Outcome.WAITS:
        message = f"leaves {pods} Pending until the uncordon{volumes}: {pod.message}"
        return "drain-pod-waits", FRAGILE, message, _pending_fix(pod, is_uncordoned=False)
    if pod.outcome is Outcome.SWAPPED:
        message = f"leaves {pods} Pending, and a replica that was Pending takes its place, so as many run as before"
        return "drain-pod-waits", FRAGILE, f"{message}: {pod.message}", _pending_fix(pod, is_uncordoned=False)
    message = f"leaves {pods} Pending for good{volumes}: {pod.message}"
    return "drain-loses-pod", BLOCKED, message, _pending_fix(pod, is_uncordoned=returns)


def _unknown(key: WorkloadKey, message: str) -> Finding:
    return Finding("unknown", NOTE, _subject(key), message, _ADD_OBJECTS, is_gap=True)


def _budget_problem(pod: AffectedPod) -> tuple[str, str]:
    (budget, healthy), *others = pod.budgets
    if others:
        names = ", ".join(each.name for each, _healthy in pod.budgets)
        return f"the PodDisruptionBudgets {names} all select it", "change their selectors, so that only one matches"
    cause = budget.objection(healthy)
    no_minimum, no_maximum = (  # The API server accepts only one of them.
        f" in place of {key}" if budget.setting == key else "" for key in ("minAvailable", "maxUnavailable")
    )
    if budget.expected <= 0:
        return cause, f"use minAvailable with an integer{no_maximum}, or remove the budget"
    if not pod.is_ready:
        return cause, "set unhealthyPodEvictionPolicy: AlwaysAllow in the budget, so that an unready pod can be evicted"
    repair = "repair the pods that are not ready, make room for those that are Pending"
    if not budget.never_allows:
        return cause, f"{repair}, or relax the budget"
    if healthy < budget.expected:
        return cause, f"{repair}, and relax the budget"
    if pod.workload[0] not in SCALABLE_KINDS:  # maxUnavailable needs an owner that has a number of replicas.
        return cause, f"relax the budget, for example to minAvailable: {healthy - 1}{no_maximum}"
    return cause, f"relax the budget, for example to maxUnavailable: 1{no_minimum}"


def _pending_fix(pod: AffectedPod, is_uncordoned: bool) -> str:
    if pod.reason in SUCCESSOR_FIXES:
        return SUCCESSOR_FIXES[pod.reason]
    if pod.volumes and not is_uncordoned:
        return "move the data to storage that other nodes can reach, or let the application replicate it"
    if is_uncordoned:
        return "make its own node fit again: check for an earlier cordon, new taints, changed labels and Pending pods"
    return "add capacity on other nodes, or relax the scheduling constraints"


def _subject(key: WorkloadKey) -> Subject:
    kind, namespace, name = key
    return Subject(kind, _API_VERSIONS.get(kind, ""), namespace, name)
