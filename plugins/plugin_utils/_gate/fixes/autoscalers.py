# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take node autoscalers into account: check the release again with the nodes that they can add."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial

from ....module_utils._kube.api.findings import ERROR, FRAGILE, NO_NEW_NODE, NOTE, Finding, Subject
from ....module_utils._kube.api.objects import Object, field_at, int_or_default
from ....module_utils._kube.resources.resource_names import CPU, MEMORY
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.schedule import NO, UNKNOWN, Placement
from ....module_utils._kube.results.workload import WorkloadReport, subject_of
from ....module_utils._kube.scheduling.cluster.updates import (
    AUTOSCALER,
    is_scaled_object,
    scale_target,
    scaled_object_target,
)
from ....module_utils._kube.scheduling.results.changes import SuggestedChange, lower_request, patched
from ....module_utils._kube.scheduling.scaling.cluster_autoscaler import ClusterAutoscaler, NodeGroup, find_node_groups
from ....module_utils._kube.scheduling.scaling.karpenter import KIND, Karpenter, node_pools
from ....module_utils._kube.scheduling.scaling.new_nodes import Demand, NodeModels, Offer
from ..policy.model import NEEDS_NEW_NODE
from ..request.findings import LACK_OF_ROOM, MISSING_NODES, stuck_with_room
from ..request.request import Request
from .trials import Check, demand_of, lacking_room, node_models, with_cluster_objects

MAX_NAMED_POOLS = 3
_STEPS = {CPU: 1000, MEMORY: 1 << 30}
_MAX_STEPS = 4096


def with_autoscalers(request: Request, result: GateResult, check: Check) -> GateResult:
    """Replace the findings that new nodes resolve with one that says so, and say why the others get no node."""
    pools, groups = _pools_and_groups(request)
    if not pools and groups is None:
        return result
    demands = _demands(result)
    if not demands:
        return result
    scalers = _scalers(pools, groups, node_models(request, result), list(demands.values()))
    offers: dict[Subject, list[Offer]] = {}
    for index, (subject, demand) in enumerate(demands.items()):
        offers[subject] = [offer for scaler in scalers for offer in scaler.offers(demand, f"new-{index}")]
    possible = {subject: [offer for offer in own if offer.objects] for subject, own in offers.items()}
    certain = {subject: [offer for offer in own if not offer.doubt] for subject, own in possible.items()}

    # First try the nodes that an autoscaler certainly adds. What still lacks room also gets the doubtful ones.
    waiting = [subject for subject in offers if certain[subject]]
    result = _with_new_nodes(request, result, check, certain, waiting)
    without_room = {finding.object for finding in result.findings if finding.rule in LACK_OF_ROOM}
    waiting = [subject for subject in without_room & offers.keys() if any(offer.doubt for offer in possible[subject])]
    result = _with_new_nodes(request, result, check, possible, waiting)

    stuck, findings = stuck_with_room(result), []
    for finding in result.findings:
        if (finding.object, finding.rule) in stuck:
            findings.append(finding)
        else:
            findings.append(_with_refusals(finding, offers.get(finding.object, ())))
    return result._replace(findings=findings)


def requests_for_new_nodes(request: Request, demand: Demand, models: NodeModels) -> Iterator[SuggestedChange]:
    """Yield the highest request, in whole CPUs or GiB, for which an autoscaler adds the node that it now refuses."""
    pools, groups = _pools_and_groups(request)
    pod, cycle = demand.pod_info, models.cycle(demand.pod_info)

    def is_refused(resource: str, amount: int) -> bool:
        # The system reserves an unknown part of a new machine, so a tenth more must fit.
        if not (change := lower_request(cycle, resource, min(amount + amount // 10, pod.requests[resource]))):
            return False  # The other containers need more, so the search goes on above this amount.
        ((path, value),) = change.patch.items()
        lower = demand._replace(pod_info=replace(pod, spec=patched(pod.spec, path, value)))
        offers = (offer for each in _scalers(pools, groups, models, [lower]) for offer in each.offers(lower, "new"))
        return not any(each.objects and not each.doubt for each in offers)

    for resource, step in _STEPS.items():
        amounts = range(step, pod.requests.get(resource, 0), step)[:_MAX_STEPS]
        count = bisect_left(amounts, True, key=partial(is_refused, resource))
        if count and (change := lower_request(cycle, resource, amounts[count - 1])):
            text = f"request {change.after} instead of {change.before} {resource}"
            yield change._replace(text=f"{text}, which fits on a new node of the autoscaler")


def has_node_autoscaler(request: Request) -> bool:
    """Return whether Karpenter or Cluster Autoscaler may add nodes."""
    pools, groups = _pools_and_groups(request)
    return bool(pools) or groups is not None


def _pools_and_groups(request: Request) -> tuple[list[Object], list[NodeGroup] | None]:
    manifests = (each.value for each in request.manifests.documents.documents)
    return node_pools([*request.snapshot.of(KIND), *manifests]), find_node_groups(request.snapshot)


def _scalers(
    pools: Sequence[Object], groups: Sequence[NodeGroup] | None, models: NodeModels, demands: Sequence[Demand]
) -> list[Karpenter | ClusterAutoscaler]:
    return [Karpenter(pools, models), *([] if groups is None else [ClusterAutoscaler(groups, models, demands)])]


def _demands(result: GateResult) -> dict[Subject, Demand]:
    """Return what the objects need whose findings depend on the nodes. An HPA needs its maximum of pods."""
    subjects = {each.object for each in result.findings if each.rule in LACK_OF_ROOM or each.rule in MISSING_NODES}
    by_key = {}
    for workloads in lacking_room(result.workloads).values():
        if own := list(filter(None, map(demand_of, workloads))):  # The largest template stands for all of an object.
            largest = max(own, key=lambda each: each.pod_info.size)
            pending, pods = sum(each.pending for each in own), sum(each.pods for each in own)
            by_key[workloads[0].template.key] = largest._replace(pending=pending, pods=pods)
    demands = {each.subject: by_key.get(each.template.key) for each in result.workloads if each.subject in subjects}
    for document in result.documents:
        if document.value["kind"] == AUTOSCALER:
            target_of, field = scale_target, "spec.maxReplicas"
        elif is_scaled_object(document.value):
            target_of, field = scaled_object_target, "spec.maxReplicaCount"
        else:
            continue
        subject = subject_of(document, result.namespace)
        if subject in subjects and (demand := by_key.get(target_of(document.value, subject.namespace))):
            demands[subject] = demand._replace(pods=int_or_default(field_at(document.value, field)))
    return {subject: demand for subject, demand in demands.items() if demand}


def _with_new_nodes(
    request: Request,
    result: GateResult,
    check: Check,
    offers: Mapping[Subject, Sequence[Offer]],
    waiting: Sequence[Subject],
) -> GateResult:
    """Check the release with the nodes of all `offers`, and replace the findings of `waiting` that they resolve."""
    if not waiting:
        return result
    objects: dict[int, Object] = {}  # Several offers can have the same object.
    for own in offers.values():
        for offer in own:
            objects.update((id(obj), obj) for obj in offer.objects)
    trial = check(with_cluster_objects(request, list(objects.values()), is_future=True))
    return _resolved(result, trial, {subject: offers[subject] for subject in waiting})


def _resolved(result: GateResult, trial: GateResult, offers: Mapping[Subject, Sequence[Offer]]) -> GateResult:
    remaining = {(each.object, each.rule) for each in trial.findings}
    failing = {each.object for each in trial.findings if each.rule in LACK_OF_ROOM and each.severity == ERROR}
    kept, resolved = [], dict[Subject, Finding]()
    for finding in result.findings:
        is_gone = finding.object in offers and (finding.object, finding.rule) not in remaining
        if is_gone and finding.rule in LACK_OF_ROOM and finding.object not in failing:
            resolved.setdefault(finding.object, finding)
        elif not (is_gone and finding.rule in MISSING_NODES):
            kept.append(finding)
    kept += [_new_node_finding(finding, offers[subject]) for subject, finding in resolved.items()]
    workloads = [
        _waiting(each, offers[each.subject]) if each.subject in resolved else each for each in result.workloads
    ]
    keys = {each.template.key for each in workloads if each.subject in resolved}
    finished = {each.template.key: each for each in trial.rollouts if each.template.key in keys}
    rollouts = [finished.get(each.template.key, each) for each in result.rollouts]
    return result._replace(findings=kept, workloads=workloads, rollouts=rollouts)


def _new_node_finding(finding: Finding, offers: Sequence[Offer]) -> Finding:
    doubtful = [each for each in offers if each.doubt]
    needs = f"{LACK_OF_ROOM[finding.rule]} a new node"
    if not doubtful:
        message = f"{needs}, which the autoscaler can add to {_pools(offers)}"
        return Finding(NEEDS_NEW_NODE, NOTE, finding.object, message, field=finding.field)
    message = f"{needs}. The autoscaler may add one to {_pools(doubtful)}, if {doubtful[0].doubt}"
    fix = "check the labels, taints and resources of that pool"
    return Finding.from_certainty(NEEDS_NEW_NODE, FRAGILE, finding.object, message, fix, finding.field)


def _waiting(workload: WorkloadReport, offers: Sequence[Offer]) -> WorkloadReport:
    node = f"a new node of {_pools(offers)}"

    def waits(each: Placement) -> Placement:
        return each._replace(schedulable=UNKNOWN, missing=[node], waiting=f"waits for {node}", suggestions=())

    placements = [
        waits(each) if each.schedulable == NO and not each.preemption else each for each in workload.placements
    ]
    return workload._replace(placements=placements)


def _with_refusals(finding: Finding, offers: Sequence[Offer]) -> Finding:
    if finding.rule not in LACK_OF_ROOM or not offers or any(each.objects for each in offers):
        return finding
    reasons = [f"{each.pool} {each.refusal}" for each in offers[:MAX_NAMED_POOLS]]
    more = f"; {len(offers) - MAX_NAMED_POOLS} more pools cannot either" if len(offers) > MAX_NAMED_POOLS else ""
    message = f"{finding.message.rstrip('.')}. The autoscaler adds no node: {'; '.join(reasons)}{more}"
    return finding._replace(message=message, pending=NO_NEW_NODE)


def _pools(offers: Iterable[Offer]) -> str:
    names = list(dict.fromkeys(each.pool for each in offers))
    return " or ".join(names[:MAX_NAMED_POOLS]) + (" or another pool" if len(names) > MAX_NAMED_POOLS else "")
