# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is wrong with a pod. The audit, the answer about one object, and that for a tenant all ask here."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import datetime, timedelta

from ....module_utils._kube.api.heap import largest_heap
from ....module_utils._kube.api.objects import Object, field_at, mapping, text
from ....module_utils._kube.api.snapshot_fields import recorded_heap_settings
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.kubelet.statuses import EVICTED, FAILING, OOM_KILLED, UNSCHEDULED, Explanation
from ....module_utils._kube.resources.resource_lists import LIMITS, all_containers, resources_of
from ....module_utils._kube.resources.resource_names import MEMORY
from ....module_utils._kube.scheduling.cluster.node import parse_amounts
from ....module_utils._kube.scheduling.cluster.owners import owners_of
from ....module_utils._kube.scheduling.cluster.pod import is_terminal, unready_reason
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from .answers import Entry
from .state import ClusterState, parse_time, workload_of

UNREADY, TERMINATING = "not-ready", "terminating"
RECENT = timedelta(hours=24)
"""An older eviction or OOM kill is no longer a problem, although the status still has it."""
OVERDUE = timedelta(minutes=1)
"""How long a pod may still exist after its grace period."""
EntriesOf = Callable[[Object], Iterable[Entry]]


def status_entries(state: ClusterState, pod: Object) -> list[Entry]:
    """Return what the status of a Pod and its node show. That a pod has no node is left to `explain_pending`."""
    explanations = [found for found in state.explanations(pod) if found.state != UNSCHEDULED]
    node, node_fault = text(field_at(pod, "spec.nodeName")), ""
    if node and node not in state.cluster.number:
        node_fault = "that node does not exist"
    elif node and state.running.down >> state.cluster.number[node] & 1:
        node_fault = "that node is not ready"
    return list(pod_entries(pod, explanations, state.now, node_fault))


def pod_entries(
    pod: Object, explanations: Sequence[Explanation], now: datetime | None, node_fault: str = ""
) -> Iterator[Entry]:
    """Yield the entries for a Pod. What is over and no longer recent is not a problem, unless nothing has replaced it.

    Without `now`, everything counts as recent, and each terminating pod as overdue.
    """
    subject, node = ("Pod", *namespaced_name(pod)), text(field_at(pod, "spec.nodeName"))
    has_failed, deadline = field_at(pod, "status.phase") == "Failed", field_at(pod, "metadata.deletionTimestamp")
    cause = "" if is_terminal(pod) else node_fault or unready_reason(pod)
    if has_failed and not explanations and deadline is None:
        explanations = [Explanation(FAILING, "it has failed, and its status names no cause")]
    is_down = bool(cause) or (has_failed and not any(owners_of(pod)))
    for found in explanations:
        explanation, time = _with_heap(pod, found), parse_time(found.time)
        summary = explanation.summary
        if explanation.state in (EVICTED, OOM_KILLED):
            summary = f"{explanation.state}{f' at {explanation.time}' if explanation.time else ''}: {summary}"
        topic = "oom-killed" if explanation.state == OOM_KILLED else explanation.state.lower()
        is_recent = time is None or now is None or now - time <= RECENT
        yield Entry(topic, subject, summary, explanation.details, explanation.fix, is_problem=is_down or is_recent)
    if deadline is not None:
        yield from _overdue(subject, text(deadline), now, node_fault)
    elif cause and node and (node_fault or not explanations):
        cause = "its readiness probe or gate fails" if cause == "Running" else cause
        yield Entry(UNREADY, subject, f"it has the node {node}, but is not ready: {cause}")


def pod_problems(
    pods: Iterable[Object], entries_of: EntriesOf, has_own_check: Callable[[WorkloadKey], bool]
) -> Iterator[Entry]:
    """Yield the problems that pods are to their workloads.

    A pod whose container has failed for good is only an attempt, if its workload `has_own_check`.
    """
    for pod in pods:
        has_succeeded = field_at(pod, "status.phase") == "Succeeded"
        if has_succeeded and field_at(pod, "metadata.deletionTimestamp") is None:
            continue
        for entry in entries_of(pod):
            is_attempt = entry.topic == "failing" and is_terminal(pod) and has_own_check(workload_of(pod))
            if entry.is_problem and not is_attempt:
                yield entry


def by_workload(
    pods: Iterable[Object], entries_of: EntriesOf, has_own_check: Callable[[WorkloadKey], bool]
) -> Iterator[Entry]:
    """Yield one of the `pod_problems` for each workload and topic, with the number of the others."""
    first: dict[tuple[WorkloadKey, str], Entry] = {}
    counts: Counter[tuple[WorkloadKey, str]] = Counter()
    for pod in pods:
        for entry in pod_problems([pod], entries_of, has_own_check):
            key = workload_of(pod), entry.topic
            first.setdefault(key, entry)
            counts[key] += 1
    for key, entry in first.items():
        more = f" and {counts[key] - 1} more" if counts[key] > 1 else ""
        names = "" if key[0] == entry.subject else f"pod {entry.subject[2]}{more}: "
        yield entry._replace(subject=key[0], summary=names + entry.summary)


def _overdue(subject: WorkloadKey, deadline: str, now: datetime | None, node_fault: str) -> Iterator[Entry]:
    """The `deletionTimestamp` is the end of the grace period."""
    end = parse_time(deadline)
    if now is None or end is None:
        summary = f"it is terminating until {deadline}; without metrics, a snapshot does not show whether that is over"
    elif now - end > OVERDUE:
        summary = f"it is still terminating, although its grace period ended at {deadline}"
    else:
        return
    fix = "look for finalizers in its metadata, and read the log of its kubelet"
    if node_fault:
        fix = f"{node_fault}; if its host is off, delete the pod with --force"
    yield Entry(TERMINATING, subject, summary, fix=fix)


def _with_heap(pod: Object, explanation: Explanation) -> Explanation:
    if explanation.state != OOM_KILLED:
        return explanation
    for container in all_containers(mapping(pod.get("spec"))):
        limit = parse_amounts(resources_of(container, LIMITS)).get(MEMORY)
        if container.get("name") != explanation.container or not limit:
            continue
        heap = largest_heap({**container, **recorded_heap_settings(pod, explanation.container)}, limit)
        if heap and heap.exceeds(limit):
            summary = f"{explanation.summary}, because {heap} lets {heap.runtime.memory} outgrow that limit"
            return explanation._replace(summary=summary, fix=f"lower {heap}, or raise the memory limit well above it")
    return explanation
