# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Explain what the status of a pod records: an eviction, an OOM kill, or a container that does not run.

The messages are those of Kubernetes `pkg/kubelet/eviction/helpers.go` and `pkg/kubelet/lifecycle` (1.28 - 1.38).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple, Optional

from ..._base.log_text import excerpt
from ..._base.text import plural
from ..api.objects import Object, field_at, int_or_default, mapping, mappings, text
from ..api.quantity import QuantityError, parse_quantity
from ..api.versions import FeatureGates
from ..resources.requests import pod_level_resources
from ..resources.resource_lists import LIMITS, REQUESTS, all_containers, resources_of
from ..resources.resource_names import EPHEMERAL_STORAGE, MEMORY
from .eviction import INODES, PIDS, pod_priority

EVICTED, OOM_KILLED, REJECTED, FAILING, UNSCHEDULED = "Evicted", "OOMKilled", "Rejected", "Failing", "Pending"
RESTARTED = "Restarted"  # The container runs now.
REFUSED = "Refused"  # the `reason` of a pod that the kubelet has not admitted, even if its status is Evicted
MEBIBYTE = 1 << 20
MAX_MESSAGE = 600
PULL_FAILURES = ("ErrImagePull", "ImagePullBackOff")

_LOW = re.compile(r"The node was low on resource: \[?([\w-]+)")
_THRESHOLD = re.compile(r"Threshold quantity: (\S+), available: (\S+?)\.(?: |$)")
_CONSUMER = re.compile(r"(Container|Pod) (\S+) was using (\S+), (?:request is|which exceeds its request of) (\w+)")
_CONDITION = re.compile(r"The node had condition: \[(.*?)\]")
_STORAGE_LIMITS = (
    (re.compile(r'Usage of EmptyDir volume "(.*)" exceeds the limit "(.*)"'), "the sizeLimit of its volume {} ({})"),
    (re.compile(r'Container (\S+) exceeded its local .* limit "(.*)"'), "the ephemeral-storage limit of {} ({})"),
    (re.compile(r"exceeds the total limit of containers (\S+?)\.(?: |$)"), "its total ephemeral-storage limit ({})"),
)
_NOT_ADMITTED = ("NodeAffinity", "NodePorts", "TaintToleration")
_STARTING = ("ContainerCreating", "PodInitializing")
_BACK_OFF = "CrashLoopBackOff"
_SIGKILL = 137
_AGAINST_LEAKS = ", and set a memory limit, or a leak fills any node"
# By the reason of a container's state (pkg/kubelet/images/types.go, pkg/kubelet/kuberuntime, and the runtimes).
_FIXES = {
    **dict.fromkeys(
        PULL_FAILURES,
        "correct the name or tag of the image; if they are right, check imagePullSecrets, and that the node reaches"
        " the registry",
    ),
    **dict.fromkeys(
        ("ContainerCannotRun", "CreateContainerError", "RunContainerError", "StartError"),
        "correct the command, the mount or the setting that the container runtime rejects",
    ),
    "CreateContainerConfigError": "create what is missing, or correct the pod template",
    "ErrImageNeverPull": "import the image on the node, or change imagePullPolicy",
    "InvalidImageName": "correct the name of the image",
}


class Explanation(NamedTuple):
    """What happened to a pod, the facts behind it, and what to change. `time` is RFC 3339, or empty if unknown."""

    state: str
    summary: str
    details: Sequence[str] = ()
    fix: str = ""
    container: str = ""
    time: str = ""
    reason: str = ""  # of the container's state; for an eviction, the resource that the node lacked
    restarts: int = 0
    usage: int = 0  # of an evicted pod, in bytes
    exit_code: Optional[int] = None


def explain_status(
    pod: Object, gates: FeatureGates, full_at: Callable[[str], bool] = lambda _time: False
) -> list[Explanation]:
    """Return what is wrong with a Pod as the API server returns it, the gravest first. A healthy pod has nothing.

    `full_at` returns whether the whole node is known to have run out of memory at the time of an OOM kill.
    """
    spec, status = mapping(pod.get("spec")), mapping(pod.get("status"))
    conditions = {text(condition.get("type")): condition for condition in mappings(status.get("conditions"))}
    reason, message = text(status.get("reason")), text(status.get("message")).strip()
    time = text(conditions.get("DisruptionTarget", {}).get("lastTransitionTime"))
    if reason == EVICTED:
        return [_eviction(spec, message)._replace(time=time)]
    if reason == "Preempting":  # pkg/kubelet/preemption
        summary = f"the kubelet of {_node(spec)} preempted it to make room for a static or critical pod"
        return [Explanation(EVICTED, summary, fix="leave room for such pods on that node", time=time)]
    if status.get("phase") == "Failed" and reason:
        summary = f"the kubelet of {_node(spec)} ended it: {reason}"
        details = [message] if message else []
        if reason in _NOT_ADMITTED or reason.startswith("OutOf"):
            details.append("The kubelet checks each pod itself, also after a restart, and found that it does not fit.")
            fix = "delete this pod, which never starts again; its controller, if it has one, has replaced it"
            return [Explanation(REJECTED, summary, details, fix, time=time, reason=REFUSED)]
        return [Explanation(REJECTED, summary, details, time=time)]
    if status.get("phase") == "Pending" and not spec.get("nodeName"):
        message = text(conditions.get("PodScheduled", {}).get("message"))
        return [Explanation(UNSCHEDULED, "it has no node", [message] if message else [])]
    statuses = (*mappings(status.get("initContainerStatuses")), *mappings(status.get("containerStatuses")))
    found = [explanation for entry in statuses for explanation in _container(spec, entry, gates, full_at)]
    return sorted(found, key=lambda explanation: (OOM_KILLED, FAILING, RESTARTED).index(explanation.state))


def with_message(statement: str, message: object) -> str:
    """Return a statement and the message that a cluster has recorded for it, if any, as one safe line."""
    words = text(message).split()
    return f"{statement}: {excerpt(' '.join(words), MAX_MESSAGE)}" if words else statement


def in_mebibytes(amount: int) -> str:
    """Format bytes for a person: rounded up to Mi, or as Gi with one decimal from 10Gi on."""
    return f"{amount / (1 << 30):.1f}Gi" if amount >= 10 << 30 else f"{-(-amount // MEBIBYTE)}Mi"


def disk_volumes(spec: Object) -> list[str]:
    """Return the emptyDir volumes on the node's disk. The kubelet ranks a pod with them, but its message omits them."""
    volumes = (volume for volume in mappings(spec.get("volumes")) if volume.get("emptyDir") is not None)
    return [text(volume.get("name")) for volume in volumes if not field_at(volume, "emptyDir.medium")]


def _eviction(spec: Object, message: str) -> Explanation:
    node = _node(spec)
    if low := _LOW.search(message):
        return _pressure(spec, low[1], message)
    if condition := _CONDITION.search(message):
        summary = f"the kubelet of {node} did not admit it, because the node had {condition[1]}"
        detail = "The kubelet checks each new pod, and all pods when it restarts. So this one need not be the cause."
        fix = _free_disk(spec) if "DiskPressure" in condition[1] else f"relieve {node}"
        return Explanation(EVICTED, summary, [detail], fix, reason=REFUSED)
    for pattern, limit in _STORAGE_LIMITS:
        if match := pattern.search(message):
            summary = f"the kubelet evicted it for exceeding {limit.format(*match.groups())}"
            detail = f"That is its own limit: {node} was not short of anything."
            if "total limit" in message and (shared := _shared_storage_limit(spec)):
                return Explanation(EVICTED, summary, [detail, shared], "set that limit in every container, or in none")
            return Explanation(EVICTED, summary, [detail], "raise that limit, or write less to the node's disk")
    return Explanation(EVICTED, f"the kubelet of {node} evicted it", [message or "Its status has no message."])


def _shared_storage_limit(spec: Object) -> str:
    """The kubelet adds up the limits that exist, and applies the sum to all containers."""
    limited = [entry for entry in all_containers(spec) if EPHEMERAL_STORAGE in resources_of(entry, LIMITS)]
    others = [entry for entry in mappings(spec.get("containers")) if entry not in limited]
    if not (limited and others):
        return ""
    owners, bound = (", ".join(text(entry.get("name")) for entry in group) for group in (limited, others))
    return f"Only {owners} has such a limit, but it also counts for {bound}."


def _pressure(spec: Object, resource: str, message: str) -> Explanation:
    """The order is that of `eviction.rank_key`: above the request first, then by priority, then by the excess."""
    summary = f"the kubelet evicted it, because {_node(spec)} was low on {resource}"
    if threshold := _THRESHOLD.search(message):
        limit, available = (_readable(resource, amount) for amount in threshold.groups())
        summary += f": {available} available, below the threshold of {limit}"
    consumers, priority = _CONSUMER.findall(message), pod_priority(spec)
    details = [
        f"{kind} {name} used {_readable(resource, usage)} and requests {'nothing' if request == '0' else request}."
        for kind, name, usage, request in consumers
    ]
    if resource in (INODES, PIDS):
        details.append(f"No pod can request {resource}, so the lowest priority goes first (it has {priority}).")
        return Explanation(
            EVICTED, summary, details, f"find the pod that uses up the {resource}, or raise its priority"
        )
    if resource == EPHEMERAL_STORAGE:  # A request frees no space. It only changes which pod goes first.
        usage = sum(_bytes(usage) for _kind, _name, usage, _request in consumers)
        fix = _free_disk(spec)
        if volumes := ", ".join(disk_volumes(spec)):
            details.append(f"The kubelet does not report what it had written to its emptyDir {volumes}.")
            fix += f"; if {volumes} has filled it, write less there, and set a sizeLimit"
        return Explanation(EVICTED, summary, details, fix, reason=resource, usage=usage)
    if not consumers:
        details.append(f"The message names no container above its request, so its priority of {priority} decided.")
        return Explanation(EVICTED, summary, details, "give it a higher priority class, or reserve more for the system")
    details.append(
        f"Pods above their request go first, the lowest priority (it has {priority}) and the largest excess before the"
        " others. The QoS class does not count."
    )
    needs = [
        f"{_readable(resource, usage)} {resource} for {kind.lower()} {name}" for kind, name, usage, _ask in consumers
    ]
    fix = f"request at least {' and '.join(needs)} (an estimate: the usage at the eviction)"
    limited = {entry.get("name") for entry in all_containers(spec) if MEMORY in resources_of(entry, LIMITS)}
    if resource == MEMORY and not field_at(spec, "resources.limits.memory"):
        fix += _AGAINST_LEAKS if any(name not in limited for _kind, name, _usage, _ask in consumers) else ""
    return Explanation(EVICTED, summary, details, fix, consumers[0][1])


def _container(
    spec: Object, status: Object, gates: FeatureGates, full_at: Callable[[str], bool]
) -> Iterator[Explanation]:
    name, waiting = text(status.get("name")), mapping(field_at(status, "state.waiting"))
    current = mapping(field_at(status, "state.terminated"))
    ended = current or mapping(field_at(status, "lastState.terminated"))
    restarts, code = int_or_default(status.get("restartCount")), int_or_default(ended.get("exitCode"))
    reason, time = text(ended.get("reason")), text(ended.get("finishedAt"))
    is_init = any(entry.get("name") == name for entry in mappings(spec.get("initContainers")))
    container = f"{'init ' if is_init else ''}container {name}"
    history = f" ({plural(restarts, 'restart')})" if restarts else ""
    if (state := text(waiting.get("reason"))) and state not in _STARTING and not (state == _BACK_OFF and ended):
        summary = with_message(f"{container} does not start ({state})", waiting.get("message"))
        yield Explanation(FAILING, summary, (), _FIXES.get(state, ""), name, reason=state)
        return
    if reason == OOM_KILLED:
        cause, details, fix = _oom_kill(spec, name, gates, full_at(time))
        yield Explanation(OOM_KILLED, f"the kernel killed {container} {cause}{history}", details, fix, name, time)
        return
    is_down = bool(current) or state == _BACK_OFF
    has_completed = bool(current) and not code and (is_init or spec.get("restartPolicy") in ("Never", "OnFailure"))
    if has_completed or not (restarts or code) or not ended:
        return
    summary = with_message(f"{container} exited with code {code}{history}", ended.get("message"))
    details, fix = _exit_cause(code, reason, is_down)
    outcome = FAILING if is_down else RESTARTED
    yield Explanation(outcome, summary, details, fix, name, time, reason, restarts, exit_code=code)


def _exit_cause(code: int, reason: str, is_down: bool) -> tuple[list[str], str]:
    """Return the details and the fix that an exit code alone allows."""
    if code == _SIGKILL:
        return ["That is SIGKILL, but no OOM kill is recorded: look for a failed liveness probe."], ""
    if not code and is_down:
        fix = "give it a command that keeps running in the foreground, or run it as a Job"
        return ["That is no error, but the kubelet starts the container again whenever it ends."], fix
    return [], _FIXES.get(reason, "")


def _oom_kill(spec: Object, name: str, gates: FeatureGates, was_full: bool) -> tuple[str, list[str], str]:
    container = next((entry for entry in all_containers(spec) if entry.get("name") == name), {})
    limit, pod_limit = resources_of(container, LIMITS).get(MEMORY), _pod_limit(spec, gates)
    if was_full or not (limit or pod_limit):
        request = resources_of(container, REQUESTS).get(MEMORY)
        details = [
            "The node has recorded a SystemOOM event." if was_full else "It has no memory limit.",
            "The node filled up faster than the kubelet evicts pods.",
            f"The kernel picks the process that exceeds its request most, and it requests {request or 'nothing'}.",
        ]
        fix = f"request the memory that container {name} uses{'' if limit or pod_limit else _AGAINST_LEAKS}"
        return f"because {_node(spec)} ran out of memory", details, fix
    details = [
        "That is no eviction: other pods do not matter, and the pod keeps its node.",
        f"If all of {_node(spec)} had been full instead, it would have a SystemOOM event for an hour.",
    ]
    if limit:
        return f"at its memory limit of {limit}", details, f"raise the memory limit of container {name}, or use less"
    return f"at the pod's memory limit of {pod_limit}", details, "raise the memory limit of the pod, or use less"


def _pod_limit(spec: Object, gates: FeatureGates) -> Optional[str]:
    with suppress(QuantityError):
        limit = pod_level_resources(spec, LIMITS, gates).get(MEMORY)
        return str(limit) if limit else None
    return None


def _readable(resource: str, quantity: str) -> str:
    with suppress(QuantityError):
        if resource in (MEMORY, EPHEMERAL_STORAGE):
            return in_mebibytes(parse_quantity(quantity).value())
    return quantity


def _free_disk(spec: Object) -> str:
    return f"free space on the disk of {_node(spec)}, or enlarge it"


def _bytes(quantity: str) -> int:
    with suppress(QuantityError):
        return parse_quantity(quantity).value()
    return 0


def _node(spec: Object) -> str:
    return text(spec.get("nodeName")) or "its node"
