# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the status and the events of a pod show by themselves. That is all that a user of one namespace can read."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta

from ....module_utils._kube.api.heap import largest_heap
from ....module_utils._kube.api.objects import Object, field_at, fields_at, items, mapping, mappings, text
from ....module_utils._kube.api.snapshot_fields import recorded_heap_settings
from ....module_utils._kube.api.workloads import WORKLOADS, WorkloadKey
from ....module_utils._kube.kubelet.statuses import (
    EVICTED,
    FAILING,
    OOM_KILLED,
    PULL_FAILURES,
    REFUSED,
    RESTARTED,
    UNSCHEDULED,
    Explanation,
    with_message,
)
from ....module_utils._kube.resources.resource_lists import LIMITS, all_containers, resources_of
from ....module_utils._kube.resources.resource_names import MEMORY
from ....module_utils._kube.scheduling.cluster.node import parse_amounts
from ....module_utils._kube.scheduling.cluster.owners import owners_of
from ....module_utils._kube.scheduling.cluster.pod import is_terminal, unready_reason
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.plans.obstacles import listed
from .answers import Entry, Log
from .commands import log_command
from .logs import READ_LOG
from .messages import fix_for
from .records import STARTUP, Event, Records, is_deleted, parse_time, workload_of
from .volume_data import missing_directory

UNREADY, STARTING, TERMINATING, RESIZE = "not-ready", "starting", "terminating", "resize"
RECENT = timedelta(hours=24)
"""An older eviction or OOM kill is no longer a problem, although the status still has it."""
RECENT_RESTART, MANY_RESTARTS = timedelta(hours=1), 3
"""A container that runs is a problem if it has restarted that recently and that often, or if a probe has killed it."""
OVERDUE = timedelta(minutes=1)
"""How long a pod may still exist after its grace period."""
_SAME_RESTART = timedelta(minutes=15)  # The kubelet drops most events of a pod that has many.
_REBOOT = timedelta(minutes=15)  # from the shutdown of the containers to the start of the kubelet
_STOPPED = (0, 137, 143)  # the exit codes after a graceful shutdown, SIGKILL and SIGTERM
_AFTER_REBOOT = "Unknown"  # the reason of a container that was running when its node went down
_NEVER_RAN = ("ContainerCannotRun", "ContainerStatusUnknown", "StartError")
FINALIZER_FIX = "repair the controller that removes the finalizer; remove it yourself only if that controller is gone"
AS_SIDECAR = "move it to initContainers with restartPolicy: Always"
_CHECK_PROBE = "check that the probe matches what the container serves, and that it allows enough time; read its log"
# By the reason of an event (pkg/kubelet/events/event.go).
_SETUP_FIXES = {
    "FailedAttachVolume": "free the volume where it is attached, or read the log of the storage driver's controller",
    "FailedMount": "create what is missing, or correct the volume; for a claim, check the storage driver on {node}",
    "NetworkNotReady": "install a pod network (a CNI plugin), or repair its pod on {node}",
    "FailedCreatePodSandBox": "repair the pod network or the container runtime on {node}",
}


def pod_entries(
    records: Records, pod: Object, explanations: Sequence[Explanation], is_needed: bool = False
) -> list[Entry]:
    """Return the entries for a Pod, the problems first. The first entry also quotes all other warnings.

    What is over and no longer recent is not a problem, unless the pod `is_needed` or nothing has replaced it.
    Without `records.now`, everything counts as recent, and each terminating pod as overdue.
    """
    entries = sorted(_entries(records, pod, explanations, is_needed), key=lambda entry: not entry.is_problem)
    if entries:
        entries[0] = records.with_events(entries[0], records.warnings_of(pod))
    return entries


def _entries(records: Records, pod: Object, explanations: Sequence[Explanation], is_needed: bool) -> Iterator[Entry]:
    if is_deleted(pod):  # Its containers exit because they were stopped.
        yield from _overdue(records, pod)
        explanations = [found for found in explanations if found.state in (EVICTED, OOM_KILLED)]
        yield from (_explained(records, pod, found, is_down=False) for found in explanations)
        return
    has_failed = field_at(pod, "status.phase") == "Failed"
    is_unready = not is_terminal(pod) and bool(unready_reason(pod))
    if entry := without_directory(records, pod):
        yield entry
        return
    if has_failed and not explanations:
        explanations = [Explanation(FAILING, "it has failed, and its status names no cause")]
    is_down = is_unready or (has_failed and (is_needed or not any(owners_of(pod))))
    entries = [_explained(records, pod, found, is_down) for found in explanations]
    yield from entries
    if is_unready and not any(entry.is_problem for entry in entries) and field_at(pod, "spec.nodeName"):
        yield _partly_finished(records, pod) or _unready(records, pod)
    if not is_terminal(pod):
        yield from _pending_resize(pod)


def _pending_resize(pod: Object) -> Iterator[Entry]:
    """The kubelet tries a Deferred resize again, and one that has failed, but never an Infeasible one (KEP-1287)."""
    for condition in mappings(field_at(pod, "status.conditions")):
        if (condition.get("type"), condition.get("status")) == ("PodResizePending", "True"):
            reason = text(condition.get("reason"))
            summary = with_message(f"it keeps its old resources: its resize is {reason}", condition.get("message"))
            fix = "free that much on its node, or " if reason == "Deferred" else ""
            fix += "resize it to what fits there; for another node, it needs a new pod with those resources"
            yield Entry(RESIZE, _subject(pod), summary, fix=fix)
        elif (condition.get("type"), condition.get("reason")) == ("PodResizeInProgress", "Error"):
            summary = with_message("it keeps its old resources: its resize has failed", condition.get("message"))
            fix = "resize it to amounts that the kubelet can set, such as a memory limit above its usage, or replace it"
            yield Entry(RESIZE, _subject(pod), summary, fix=fix)


def without_directory(records: Records, pod: Object) -> Entry | None:
    """Return the entry of a pod whose `local` volume has no directory. Its status may be from before that loss."""
    is_starting = _unready_container(pod, "initContainerStatuses") or _unready_container(pod, "containerStatuses")
    if is_terminal(pod) or not unready_reason(pod) or is_starting or not (found := missing_directory(records, pod)):
        return None
    summary, fix = found
    return Entry(UNREADY, _subject(pod), summary, fix=fix)


def _explained(records: Records, pod: Object, found: Explanation, is_down: bool) -> Entry:
    time, probe = parse_time(found.time), _fatal_probe(records, pod, found)
    is_problem = is_down or records.is_within(time, RECENT)
    if found.state == RESTARTED:
        is_repeated = found.restarts >= MANY_RESTARTS and not _ended_by_reboot(records, pod, found)
        is_problem = (is_repeated or probe is not None) and records.is_within(time, RECENT_RESTART)
    elif found.state == UNSCHEDULED:
        is_problem = bool(found.details) or not records.is_new(pod)  # Its only detail is the scheduler's message.
        found = found._replace(summary=with_message(found.summary, "".join(found.details)), details=())
    found = _with_pull_error(records, pod, _with_heap(pod, found))
    summary, details, fix = found.summary, found.details, found.fix
    if not _has_run(found):  # Otherwise the message is the application's own.
        fix = fix_for(records, summary) or fix
    if found.reason == REFUSED and (node := records.template_node(pod)):
        fix = (
            f"replace nodeName in its template with a nodeSelector: it sends each new pod to {node}, even if none fits"
        )
    if probe:
        summary = with_message(f"{summary} after a failed probe", probe.message)
        details, fix = [], _CHECK_PROBE
    if found.state in (EVICTED, OOM_KILLED, RESTARTED):
        summary = f"{found.state}{f' at {found.time}' if found.time else ''}: {summary}"
    commands, log = [], _log_of(pod, found) if is_problem and _has_run(found) else None
    if is_problem and found.container and found.state in (FAILING, RESTARTED) and fix in ("", _CHECK_PROBE):
        fix, commands = fix or READ_LOG, [log_command(records, pod, found.container, found.state == RESTARTED)]
    topic = "oom-killed" if found.state == OOM_KILLED else found.state.lower()
    return Entry(topic, _subject(pod), summary, details, fix, commands, is_problem=is_problem, log=log)


def _ended_by_reboot(records: Records, pod: Object, found: Explanation) -> bool:
    """In an orderly shutdown, a container gets SIGTERM, and may exit with any code."""
    if found.reason == _AFTER_REBOOT:
        return True
    ended, node = parse_time(found.time), {"kind": "Node", "metadata": {"name": field_at(pod, "spec.nodeName")}}
    boots = (event.time for event in records.events_of(node, "Rebooted"))
    return any(ended and boot and ended <= boot <= ended + _REBOOT for boot in boots)


def _has_run(found: Explanation) -> bool:
    return found.state == OOM_KILLED or (found.exit_code is not None and found.reason not in _NEVER_RAN)


def _log_of(pod: Object, found: Explanation) -> Log:
    """Return the log of the run that has ended. Until the next run starts, the kubelet serves it as the current one.

    Source: pkg/kubelet/kubelet_pods.go validateContainerLogStatus.
    """
    statuses = fields_at(pod, "", "status.initContainerStatuses[]", "status.containerStatuses[]")
    own = (mapping(status.get("state")) for _path, status in statuses if mapping(status).get("name") == found.container)
    return Log(*namespaced_name(pod), found.container, is_previous=next(own, {}).keys() <= {"running"})


def _fatal_probe(records: Records, pod: Object, found: Explanation) -> Event | None:
    """Return the event with the result of the probe for which the kubelet has last stopped a container, if it has.

    Only the messages name the kind of a probe (pkg/kubelet/prober/prober.go, kuberuntime/kuberuntime_manager.go).
    In a crash loop, the events of the latest kills are often dropped. So an earlier one counts, or a failed liveness
    probe alone, if the exit code is that of a container that was asked to stop.
    """
    if found.state not in (FAILING, RESTARTED) or not found.restarts:
        return None
    ended, is_stopped = parse_time(found.time), found.state == FAILING and found.exit_code in _STOPPED
    events = [event for event in records.events_of(pod) if event.container in ("", found.container)]
    for kill in (event for event in events if event.reason == "Killing" and "probe" in event.message):
        if is_stopped or not (ended and kill.time) or abs(ended - kill.time) <= _SAME_RESTART:
            results = (event for event in events if event.message.startswith(("Liveness probe", "Startup probe")))
            return next(results, kill)
    failures = (event for event in events if event.message.startswith("Liveness probe failed"))
    return next(failures, None) if is_stopped else None


def _with_pull_error(records: Records, pod: Object, found: Explanation) -> Explanation:
    """Between two attempts, the status may have only "Back-off pulling image". The longest event has the cause."""
    if found.reason not in PULL_FAILURES:
        return found
    events = [event for event in records.events_of(pod, "Failed") if event.container in ("", found.container)]
    cause = max((event.message for event in events), key=len, default="")
    summary = with_message(f"container {found.container} does not start ({found.reason})", cause)
    return found._replace(summary=summary) if cause else found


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


def _partly_finished(records: Records, pod: Object) -> Entry | None:
    """Explain a pod that is not ready because a container has exited with 0. A snapshot omits the state `running`.

    The others get time to finish, too. An operator such as Tekton ends the containers of its pods one by one.
    """
    statuses = mappings(field_at(pod, "status.containerStatuses"))
    finished = [each for each in statuses if field_at(each, "state.terminated.exitCode") == 0]
    if not finished:
        return None
    summary, fix = f"container {listed(text(each.get('name')) for each in finished)} has exited with code 0", ""
    running = listed(text(each.get("name")) for each in statuses if mapping(each.get("state")).keys() <= {"running"})
    if running and field_at(pod, "spec.restartPolicy") in ("Never", "OnFailure"):
        summary += f", but the pod does not end while {running} still runs"
        fix = f"if {running} is still working, wait; if it never exits, as a proxy, {AS_SIDECAR}"
    last = parse_time(max(text(field_at(each, "state.terminated.finishedAt")) for each in finished))
    is_recent = bool(last and records.now) and records.is_within(last, STARTUP)
    is_problem = not is_recent and workload_of(pod)[0] in WORKLOADS
    return Entry(UNREADY, _subject(pod), summary, fix=fix, is_problem=is_problem)


def _unready(records: Records, pod: Object) -> Entry:
    """Explain a pod on a node whose containers have not failed. A new one may be slow, but its setup must work."""
    entry, node = Entry(UNREADY, _subject(pod), ""), text(field_at(pod, "spec.nodeName"))
    if init := _unready_container(pod, "initContainerStatuses"):
        summary = f"init container {init} still runs, and the other containers wait for it"
        entry = entry._replace(summary=summary, fix=READ_LOG, commands=[log_command(records, pod, init)])
        entry = entry._replace(log=Log(*namespaced_name(pod), init))
    elif field_at(pod, "status.phase") == "Running" and not _waits_again(pod):
        entry = _failing_readiness(records, pod, entry)
    elif failure := _setup_failure(records, pod):
        summary = with_message(f"it does not start on {node} ({failure.reason})", failure.message)
        fix = fix_for(records, summary) or _SETUP_FIXES[failure.reason].format(node=node)
        return entry._replace(summary=summary, fix=fix)
    elif pulls := records.events_of(pod, "Pulling"):
        summary = with_message(f"it still waits for an image on {node}", pulls[0].message)
        fix = f"unless the image is large, check that {node} reaches the registry, and read the log of its kubelet"
        entry = entry._replace(summary=summary, fix=fix)
    else:
        summary = f"it has the node {node}, but its containers have not started ({unready_reason(pod)})"
        entry = entry._replace(summary=summary, fix=f"read the log of the kubelet on {node}")
    if records.is_new(pod):
        return Entry(STARTING, entry.subject, f"it is just starting; {entry.summary}", entry.details, is_problem=False)
    return entry


def _waits_again(pod: Object) -> bool:
    """After a reboot or a restore, a pod stays in the phase Running while the kubelet sets it up again."""
    statuses = mappings(field_at(pod, "status.containerStatuses"))
    return bool(statuses) and all(field_at(status, "state.waiting") for status in statuses)


def _failing_readiness(records: Records, pod: Object, entry: Entry) -> Entry:
    container = _unready_container(pod, "containerStatuses")
    if not container and field_at(pod, "status.containerStatuses") and not field_at(pod, "spec.readinessGates"):
        summary = "its containers are ready, but its kubelet has not set the condition Ready again"
        return entry._replace(summary=summary, fix="if that lasts, restart the kubelet of its node, or delete the pod")
    if not container:
        conditions = mappings(field_at(pod, "status.conditions"))
        message = next((each.get("message") for each in conditions if each.get("type") == "Ready"), "")
        return entry._replace(summary=with_message("it runs, but its readiness probe or gate fails", message))
    probes = (event for event in records.events_of(pod, "Unhealthy") if event.container in ("", container))
    message = next((event.message for event in probes), "") or "its readiness or startup probe fails"
    summary = with_message(f"container {container} runs, but is not ready", message)
    commands, log = [log_command(records, pod, container)], Log(*namespaced_name(pod), container)
    return entry._replace(summary=summary, fix=_CHECK_PROBE, commands=commands, log=log)


def _unready_container(pod: Object, field: str) -> str:
    """Return the name of the first container that runs and is not ready. An init container is ready when it is done."""
    for status in mappings(field_at(pod, f"status.{field}")):
        if status.get("ready") is False and mapping(status.get("state")).keys() <= {"running"}:
            return text(status.get("name"))
    return ""


def _setup_failure(records: Records, pod: Object) -> Event | None:
    """Return the latest failure, unless the kubelet has since gone on to pull an image.

    A mount also fails as long as its volume is not attached, so that cause comes first.
    """
    events = records.events_of(pod, "Pulling", *_SETUP_FIXES)
    if not events or events[0].reason == "Pulling":
        return None
    attachments = records.events_of(pod, "FailedAttachVolume") if events[0].reason == "FailedMount" else []
    return (attachments or events)[0]


def _overdue(records: Records, pod: Object) -> Iterator[Entry]:
    """The `deletionTimestamp` is the end of the grace period."""
    deadline = text(field_at(pod, "metadata.deletionTimestamp"))
    end = parse_time(deadline)
    if records.now is None or end is None:
        period = f"Its grace period ends at {deadline}. The snapshot does not show whether that is over."
    elif records.now - end > OVERDUE:
        period = f"Its grace period ended at {deadline}."
    else:
        return
    if finalizers := items(field_at(pod, "metadata.finalizers")):
        summary = f"it is still terminating, and waits for the finalizer {listed(finalizers)}"
        fix = FINALIZER_FIX
    else:
        node = text(field_at(pod, "spec.nodeName"))
        summary = f"it is still terminating: the kubelet of {node} has not confirmed that it has stopped"
        fix = f"read the log of the kubelet on {node}"
    yield Entry(TERMINATING, _subject(pod), summary, [period], fix)


def _subject(pod: Object) -> WorkloadKey:
    return "Pod", *namespaced_name(pod)
