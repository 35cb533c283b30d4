# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for the rollout of applied workloads, and explain those that do not become ready."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from http import HTTPStatus
from typing import Any

from ....module_utils._base.errors import InputError
from ....module_utils._input.schedule_options import schedule_request
from ....module_utils._input.snapshot import fetch_live, read_cluster
from ....module_utils._kube.api.documents import Document, Documents
from ....module_utils._kube.api.findings import ERROR, WARNING, Finding, Subject
from ....module_utils._kube.api.objects import Object, field_at, mapping, mappings, text
from ....module_utils._kube.results.apply import ObjectResult, RolloutFailure, RolloutStatus, UnreadyPod
from ....module_utils._kube.results.gate import PRESENT, GateResult
from ....module_utils._kube.results.schedule import MAX_DRAWN, Placement, ScheduleOptions, schedule_report
from ....module_utils._kube.scheduling.cluster.owners import owners_of
from ....module_utils._kube_api.api_reader import StatusError, api_path, cluster_error
from ....module_utils._kube_api.client import Client
from ....module_utils._kube_api.kube_api import connect, list_objects
from ..request.request import Request
from .rollout_status import STATUS_VIEWERS, rollout_status

MAX_PODS = 20
MAX_REASONS = 3
_HARMLESS_REASONS = ("", "Completed", "ContainerCreating", "PodInitializing")
_EVENT_PAUSES = (0, 0.5, 1.5)
_JOB_FAILURES = "BackoffLimitExceeded DeadlineExceeded FailedIndexes MaxFailedIndexesExceeded PodFailurePolicy"
_JOB_ENDINGS = {"Completed": "Complete", **dict.fromkeys(_JOB_FAILURES.split(), "Failed")}
_Unfinished = tuple[Subject, RolloutStatus, Object]


def wait_for_rollouts(
    request: Request,
    applied: Iterable[ObjectResult],
    is_excused: Callable[[Subject, Object], bool] | None = None,
    note: Callable[[Finding], None] = lambda _finding: None,
) -> list[RolloutFailure]:
    """Return the workloads that fail or exceed `wait_timeout`. Raise `InputError` if the last poll fails.

    An earlier failed poll means "not yet". An unfinished workload that `is_excused` is neither awaited nor returned.
    """
    options = request.options
    workloads = {  # A name may be generated.
        each.subject._replace(name=_name(each.result) or each.subject.name): each.result or each.manifest
        for each in applied
        if each.subject.kind in STATUS_VIEWERS and each.error is None
    }
    if options.state != PRESENT or not options.wait or not workloads:
        return []
    with connect(options.cluster.access) as client, client.polling():
        deadline = time.monotonic() + options.wait_timeout
        while True:
            try:
                unfinished = [
                    (subject, status, value)
                    for subject, status, value in _poll(client, workloads, note)
                    if not (is_excused and value and is_excused(subject, value))
                ]
            except InputError:
                if time.monotonic() >= deadline:
                    raise
            else:
                if time.monotonic() >= deadline or all(status.failed for _subject, status, _value in unfinished):
                    return _diagnose_all(request, client, unfinished)
            time.sleep(max(0, min(options.wait_sleep, deadline - time.monotonic())))


def awaited(result: GateResult, applied: Iterable[ObjectResult]) -> list[ObjectResult]:
    """Return the objects without the unchanged workloads that have a pod on a dead node. These got a warning."""
    stuck = {rollout.template.key for rollout in result.rollouts if rollout.dead_nodes}
    stuck.update(workload.template.key for workload in result.workloads if workload.forecast.unreachable)
    return [
        each
        for each in applied
        if each.changed or (each.subject.kind, each.subject.namespace, each.subject.name) not in stuck
    ]


def _diagnose_all(request: Request, client: Client, unfinished: Sequence[_Unfinished]) -> list[RolloutFailure]:
    """A workload has failed even if the user may not read the cause, or if the cluster goes away now."""

    @cache
    def listed(kind: str, namespace: str) -> list[dict[str, Any]]:
        return list_objects(client, "v1", kind, namespace=namespace)

    failures = [diagnose(*each, (), ()) for each in unfinished]
    with suppress(InputError):
        failures = [
            diagnose(subject, status, value, listed("Pod", subject.namespace), listed("Event", subject.namespace))
            for subject, status, value in unfinished
        ]
        failures = _explain_pending(request, failures)
    return failures


def diagnose(
    subject: Subject, status: RolloutStatus, value: Object, pods: Iterable[Object], events: Iterable[Object]
) -> RolloutFailure:
    """Return the bad conditions, warning events and unready pods of a workload."""
    owner = subject.kind, subject.namespace, subject.name
    owned = (pod for pod in pods if owner in (("Pod", subject.namespace, _name(pod)), *owners_of(pod)))
    unready = [_unready_pod(pod) for pod in owned if not rollout_status({**pod, "kind": "Pod"}).done]
    warnings = dict.fromkeys(_warning_events(events, subject.name, {pod.name for pod in unready}))
    return RolloutFailure(subject, status, list(_bad_conditions(value)), list(warnings), unready[:MAX_PODS])


def rollout_finding(failure: RolloutFailure, timeout: int) -> Finding:
    """Return an error with the distinct reasons of the pods or, without any, those of the controllers."""
    by_reason: dict[str, str] = {}
    for pod in failure.pods:
        if reason := pod.message or "; ".join(pod.containers):
            by_reason.setdefault(reason, f"pod {pod.name}: {reason}")
    reasons = list(by_reason.values()) or failure.conditions + failure.events
    progress = failure.status.text + ("" if failure.status.failed else f" after {timeout} s")
    fix = "; or ".join(dict.fromkeys(suggestion for pod in failure.pods for suggestion in pod.suggestions))
    return Finding("rollout-hangs", ERROR, failure.subject, "; ".join([progress, *reasons[:MAX_REASONS]]), fix)


def _poll(client: Client, workloads: dict[Subject, Object], note: Callable[[Finding], None]) -> Iterator[_Unfinished]:
    """Yield the unfinished workloads, with one list request per kind and namespace. Keep the last state of each."""

    @cache
    def by_name(version: str, kind: str, namespace: str) -> dict[str, Object]:
        return {_name(value): value for value in list_objects(client, version, kind, namespace=namespace)}

    for subject, last in list(workloads.items()):
        value = by_name(subject.api_version, subject.kind, subject.namespace).get(subject.name, {})
        if value:
            status, workloads[subject] = rollout_status(value), value
        elif subject.kind == "Job" and field_at(last, "spec.ttlSecondsAfterFinished") is not None:
            status = rollout_status(last)
            if not (status.done or status.failed):
                if not (condition := _last_condition(client, subject.namespace, last)):
                    message = "the Job has deleted itself, and no event shows whether it has failed"
                    fix = "raise ttlSecondsAfterFinished above wait_sleep, or get the verb list on events"
                    note(Finding("result-unknown", WARNING, subject, message, fix))
                    del workloads[subject]
                    continue
                workloads[subject] = {**last, "status": {"conditions": [condition]}}
                status = rollout_status(workloads[subject])
        else:
            status = RolloutStatus(False, "it was deleted", failed=True)
        if not status.done:
            yield subject, status, value


def _last_condition(client: Client, namespace: str, job: Object) -> Object:
    """Return the condition with which a deleted Job has ended, from its events, or {}. These are written later."""
    query = {"fieldSelector": f"involvedObject.uid={field_at(job, 'metadata.uid')}"}
    for pause in _EVENT_PAUSES:
        time.sleep(pause)
        try:
            events = mappings(client.get(api_path("v1", "events", namespace), query).get("items"))
        except StatusError as error:
            if error.status == HTTPStatus.FORBIDDEN:
                return {}
            raise cluster_error(f"cannot list the kind Event: {error}") from None
        for event in events:
            if ending := _JOB_ENDINGS.get(text(event.get("reason"))):
                return {"type": ending, "status": "True", "message": _reason(event)}
    return {}


def _explain_pending(request: Request, failures: list[RolloutFailure]) -> list[RolloutFailure]:
    """Add the gate's prediction, for the current state of the cluster, to each pod without a node."""
    pending = [Document(pod.value, "the cluster", 1, None) for each in failures for pod in each.pods if not pod.node]
    if not pending:
        return failures
    cluster = fetch_live(read_cluster(request.options.cluster._replace(snapshot=[], cluster_objects=[], live=True)))
    manifests = request.manifests._replace(documents=Documents(pending, [], {}))
    report = schedule_report(schedule_request(manifests, cluster, ScheduleOptions(max_explained=MAX_DRAWN)))
    by_pod = {id(each.document.value): each for each in report.placements}
    return [each._replace(pods=[_explain(pod, by_pod.get(id(pod.value))) for pod in each.pods]) for each in failures]


def _explain(pod: UnreadyPod, placement: Placement | None) -> UnreadyPod:
    if placement is None:
        return pod
    missing = f"not known without {', '.join(placement.missing)}" if placement.missing else ""
    fits = f"it now fits on {', '.join(placement.feasible)}" if placement.feasible else ""
    explanation = placement.message or placement.waiting or missing or fits
    return pod._replace(explanation=explanation, suggestions=[each.text for each in placement.suggestions])


def _unready_pod(pod: Object) -> UnreadyPod:
    status, node = mapping(pod.get("status")), text(mapping(pod.get("spec")).get("nodeName"))
    failed = {each.get("type"): each for each in mappings(status.get("conditions")) if each.get("status") == "False"}
    message = text(failed.get("PodScheduled", {}).get("message"))
    containers = [
        f"container {container.get('name')}: {_reason(state)}"
        for key in ("initContainerStatuses", "containerStatuses")
        for container in mappings(status.get(key))
        for state in map(mapping, mapping(container.get("state")).values())
        if text(state.get("reason")) not in _HARMLESS_REASONS
    ]
    return UnreadyPod(pod, _name(pod), text(status.get("phase")), node, message, containers, "", [])


def _bad_conditions(value: Object) -> Iterator[str]:
    for condition in mappings(mapping(value.get("status")).get("conditions")):
        kind, status = text(condition.get("type")), condition.get("status")
        bad_if_true = "Fail" in kind or kind == "Disrupted"
        if (status == "True") == bad_if_true:
            yield f"{kind}={status}: {_reason(condition)}"


def _warning_events(events: Iterable[Object], workload: str, pods: set[str]) -> Iterator[str]:
    for event in events:
        kind, name = (text(mapping(event.get("involvedObject")).get(key)) for key in ("kind", "name"))
        is_child = kind in ("ReplicaSet", "Job") and name.startswith(f"{workload}-")
        if event.get("type") == "Warning" and (name == workload or name in pods or is_child):
            yield f"{kind} {name}: {_reason(event)}"


def _reason(value: Object) -> str:
    return ": ".join(filter(None, (text(value.get("reason")), text(value.get("message")))))


def _name(value: Object) -> str:
    return text(mapping(value.get("metadata")).get("name"))
