# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workloads that a release changes without containing them: by an autoscaler, or by a LimitRange."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import ERROR, Finding, Subject
from ....module_utils._kube.api.objects import Object, field_at, int_or_default
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.resources.limit_ranges import is_limit_range
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.workload import subject_of
from ....module_utils._kube.scheduling.cluster.owners import without_replaced_pods
from ....module_utils._kube.scheduling.cluster.snapshot import DryRun, in_namespace, namespaced_name
from ....module_utils._kube.scheduling.cluster.updates import (
    AUTOSCALER,
    is_scaled_object,
    scale_target,
    scaled_object_target,
)
from ....module_utils._kube.scheduling.results.scheduler import Scheduler
from ....module_utils._kube.scheduling.simulation.new_defaults import stranded_by_defaults
from ..policy.model import BLOCKS_OTHERS, WAITS_FOR_JOB
from ..request.findings import LACK_OF_ROOM
from ..request.request import Request
from .other_workloads import blocked_finding

Check = Callable[[Request], GateResult]
_SCALED_KINDS = ("Deployment", "StatefulSet")
_OF_ROOM = frozenset([*LACK_OF_ROOM, WAITS_FOR_JOB, "preempts", "quota-exceeded", "rollout-exceeds-quota"])


def with_changed_workloads(request: Request, check: Check) -> GateResult:
    """Return the result of `check`, with what the release does to these workloads."""
    result = check(request)
    invalid = {id(each.document) for each in result.objects if each.errors}
    valid = [document for document in result.documents if id(document) not in invalid]
    findings = [*_scaling_findings(request, result, valid, check), *_default_findings(request, result, valid)]
    return result._replace(findings=[*result.findings, *findings]) if findings else result


def _scaling_findings(
    request: Request, result: GateResult, documents: Sequence[Document], check: Check
) -> Iterator[Finding]:
    """Check the release again, with the stored targets of its autoscalers as if they were unchanged manifests."""
    targets = dict(_outside_targets(request, result, documents))
    if not (targets and request.cluster):
        return
    added = [autoscaler._replace(value=stored) for autoscaler, stored in targets.values()]
    snapshot = without_replaced_pods(request.snapshot, (each.value for each in added), result.namespace)
    for key, (_autoscaler, stored) in targets.items():
        snapshot.dry_runs[key] = DryRun(field_at(stored, "spec.template"), changes=False)
    changed = request._replace(cluster=request.cluster._replace(snapshot=snapshot))
    trial = check(changed.with_documents([*request.manifests.documents.documents, *added]))

    known = {(each.object, each.rule, each.severity) for each in result.findings}
    autoscalers = {subject_of(autoscaler, result.namespace) for autoscaler, _stored in targets.values()}
    growing = {key: count for key, (one, stored) in targets.items() if (count := _raised_minimum(one.value, stored))}
    for finding in trial.findings:
        if finding.rule not in _OF_ROOM or (finding.object, finding.rule, finding.severity) in known:
            continue
        key, is_due = _key(finding.object), finding.severity == ERROR or finding.rule == WAITS_FOR_JOB
        if key in growing and is_due:
            message = f"it scales {key[0]} {key[2]} to {growing[key]} pods: {finding.message}"
            subject = subject_of(targets[key][0], result.namespace)
            yield finding._replace(object=subject, message=message, fix=str(finding.fix), field="spec.minReplicas")
        elif finding.object in autoscalers or (growing and is_due and key not in targets):
            yield finding


def _outside_targets(
    request: Request, result: GateResult, documents: Sequence[Document]
) -> Iterator[tuple[WorkloadKey, tuple[Document, Object]]]:
    """Yield each target that only the cluster has, with its autoscaler and its manifest."""
    released = {workload.template.key for workload in result.workloads}
    for document in documents:
        value = document.value
        if value["kind"] != AUTOSCALER and not is_scaled_object(value):
            continue
        target_of = scale_target if value["kind"] == AUTOSCALER else scaled_object_target
        kind, namespace, name = key = target_of(value, subject_of(document, result.namespace).namespace)
        if kind not in _SCALED_KINDS or key in released:
            continue
        for stored in request.snapshot.of(kind):
            if namespaced_name(stored) == (namespace, name) and field_at(stored, "spec.template"):
                metadata = {"name": name, "namespace": namespace}
                yield (
                    key,
                    (document, {"apiVersion": "apps/v1", "kind": kind, "metadata": metadata, "spec": stored["spec"]}),
                )


def _raised_minimum(autoscaler: Object, target: Object) -> int:
    """Return the number of pods to which an autoscaler scales up at once, or 0. It leaves zero replicas alone."""
    minimum = int_or_default(field_at(autoscaler, "spec.minReplicas"))
    return minimum if 0 < int_or_default(field_at(target, "spec.replicas"), 1) < minimum else 0


def _default_findings(request: Request, result: GateResult, documents: Sequence[Document]) -> Iterator[Finding]:
    """Replace the pods that get new defaults, and yield a warning for each LimitRange that leaves some without one."""
    reported = {each.object for each in result.findings if each.rule == BLOCKS_OTHERS}
    changed = _changed_ranges(request, result.namespace, documents)
    subjects = {subject.namespace: subject for subject in changed if subject not in reported}
    if not (subjects and request.cluster):
        return
    values = (each.value for each in documents if each.value["kind"] in ("LimitRange", "ResourceQuota"))
    applied = [in_namespace(value, result.namespace) for value in values]
    snapshot, gates, profiles = request.snapshot.with_all_pods(), request.manifests.gates, request.cluster.profiles
    if not any(namespaced_name(pod)[0] in subjects for pod in snapshot.of("Pod")):
        return  # A new namespace has no pod to replace, and the two simulated clusters are expensive.
    before, after = (Scheduler(snapshot, objects, gates, profiles) for objects in ((), applied))
    released = {workload.template.key for workload in result.workloads}
    by_subject: dict[Subject, dict[str, str]] = {}
    for (kind, namespace, name), fate in stranded_by_defaults(before, after, subjects, released).items():
        by_subject.setdefault(subjects[namespace], {})[f"{kind} {namespace}/{name}"] = fate.message
    yield from (
        blocked_finding(subject, reasons, "could not replace all its pods") for subject, reasons in by_subject.items()
    )


def _changed_ranges(request: Request, namespace: str, documents: Sequence[Document]) -> Iterator[Subject]:
    stored: Mapping[tuple[str, str], Object] = {
        namespaced_name(value): value for value in request.snapshot.of("LimitRange")
    }
    for document in documents:
        if is_limit_range(document.value):
            subject = subject_of(document, namespace)
            if stored.get((subject.namespace, subject.name), {}).get("spec") != document.value.get("spec"):
                yield subject


def _key(subject: Subject) -> WorkloadKey:
    return subject.kind, subject.namespace, subject.name
