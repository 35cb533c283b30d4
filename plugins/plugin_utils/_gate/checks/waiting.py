# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors that time resolves: a Job ends and frees its resources, or an autoscaler adds a node for a victim."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from ....module_utils._kube.api.findings import ERROR, FRAGILE, WARNING, Finding
from ....module_utils._kube.api.objects import Object, field_at, mapping, text
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.scheduling.cluster.owners import owners_of
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ....module_utils._kube.scheduling.simulation.successors import Reason
from ..policy.model import WAITS_FOR_JOB
from ..request.request import Request

MAX_NAMED_JOBS = 3
_OF_QUOTAS = ("quota-exceeded", "rollout-exceeds-quota")
_OF_ROOM = (*_OF_QUOTAS, "rollout-stuck", "unschedulable")


def with_waits(request: Request, check: Callable[[Request], GateResult]) -> GateResult:
    """Return the result of `check`, with a warning in place of each error that passes by itself."""
    result = check(request)
    result = _with_new_nodes_for_victims(request, result)
    pods = list(filter(_runs_job, request.snapshot.of("Pod"))) if any(map(_may_pass, result.findings)) else []
    if not (pods and request.cluster):
        return result
    later = check(request._replace(cluster=request.cluster._replace(snapshot=_ending(request.snapshot, pods))))
    failing = {each.object for each in later.findings if each.severity == ERROR and each.rule in _OF_ROOM}
    findings = [
        _waiting(each, pods, later) if _may_pass(each) and each.object not in failing else each
        for each in result.findings
    ]
    return result._replace(findings=findings)


def _may_pass(finding: Finding) -> bool:
    """No controller repeats the creation of a bare Pod."""
    is_final = finding.object.kind == "Pod" and finding.rule in _OF_QUOTAS
    return finding.severity == ERROR and finding.rule in _OF_ROOM and not is_final


def _runs_job(pod: Object) -> bool:
    is_running = field_at(pod, "status.phase") == "Running" and not field_at(pod, "metadata.deletionTimestamp")
    return is_running and any(kind == "Job" for kind, _namespace, _name in owners_of(pod))


def _ending(snapshot: Snapshot, pods: Sequence[Object]) -> Snapshot:
    """Return a copy in which the pods terminate, and get no successor. That also corrects the status of a quota."""
    ending = set(map(id, pods))
    copy = snapshot.filtered(lambda document: id(document) not in ending)
    for pod in pods:
        copy.add({**pod, "metadata": {**mapping(pod["metadata"]), "deletionTimestamp": "soon", "ownerReferences": []}})
    return copy


def _waiting(finding: Finding, pods: Sequence[Object], later: GateResult) -> Finding:
    """Name the Jobs of the quota's namespace, or those on the nodes that the workload gets in the end."""
    if finding.rule in _OF_QUOTAS:
        near = [pod for pod in pods if namespaced_name(pod)[0] == finding.object.namespace]
    else:
        nodes = {node for each in later.workloads if each.subject == finding.object for node in each.forecast.nodes}
        near = [pod for pod in pods if text(field_at(pod, "spec.nodeName")) in nodes]
    jobs = sorted({"/".join(next(owners_of(pod))[1:]) for pod in near or pods})
    more = f" and {len(jobs) - MAX_NAMED_JOBS} more" if jobs[MAX_NAMED_JOBS:] else ""
    awaited = f"the Jobs {', '.join(jobs[:MAX_NAMED_JOBS])}{more} end" if jobs[1:] else f"the Job {jobs[0]} ends"
    message = f"it waits until {awaited}. Until then: {finding.message}"
    remedy = "raise the quota" if finding.rule in _OF_QUOTAS else "add capacity"
    fix = f"apply the release after {'these Jobs' if jobs[1:] else 'that Job'}, or {remedy}"
    return Finding.from_certainty(WAITS_FOR_JOB, FRAGILE, finding.object, message, fix, finding.field)


def _with_new_nodes_for_victims(request: Request, result: GateResult) -> GateResult:
    """The gate tries the nodes of an autoscaler only for the pods of the release, so it cannot rule them out here."""
    lacking_room = set()
    for workload in result.workloads:
        reasons = {reason for own in workload.forecast.losses.values() for reason in own}
        if reasons and reasons <= {Reason.UNSCHEDULABLE, Reason.PREDECESSOR}:
            lacking_room.add(workload.subject)
    if not lacking_room:
        return result
    from ..fixes.autoscalers import has_node_autoscaler

    if not has_node_autoscaler(request):
        return result
    findings = []
    for finding in result.findings:
        if finding.rule == "preempts" and finding.object in lacking_room:
            message = f"{finding.message}, unless the autoscaler adds a node"
            findings.append(finding._replace(severity=WARNING, certainty=FRAGILE, message=message))
        else:
            findings.append(finding)
    return result._replace(findings=findings)
