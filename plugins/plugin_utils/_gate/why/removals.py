# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The evictions and preemptions of which only an event is left, because the pod is gone or has been replaced."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....module_utils._kube.api.objects import NO_EXECUTE, Object, field_at, mapping, mappings
from ....module_utils._kube.api.snapshot_messages import PREEMPTED, TAINT_EVICTION
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.kubelet.statuses import REFUSED, Explanation, explain_status
from ....module_utils._kube.scheduling.cluster.pod import PodInfo
from ....module_utils._kube.scheduling.plans.obstacles import listed
from ....module_utils._kube.scheduling.results.details import format_taint
from .answers import Entry, title
from .records import Event, Records, is_deleted, key_of
from .state import ClusterState

EVICTION = "evicted"


def removed_pods(state: Records, subject: WorkloadKey) -> Iterator[Entry]:
    """Yield one entry for each way in which a workload has lost pods, or for each event of one pod."""
    by_reason: dict[str, list[tuple[str, Event]]] = {}
    for name, event in state.removals.get(subject, ()):
        by_reason.setdefault(event.reason, []).append((name, event))
    for removals in by_reason.values():
        name, event = min(removals, key=lambda removal: _by_kubelet(state, {}, removal[1]).reason == REFUSED)
        cause, details, fix = _cause(state, ("Pod", subject[1], name), event)
        summary = f"it lost the pod {name}: {cause}"
        if subject[0] == "Pod":
            summary = f"{_which_pod(state, subject)}: {cause}"
        if others := list(dict.fromkeys(other for other, _event in removals if other != name)):
            details = [*details, f"The event {event.reason} was also recorded for {listed(others, 1)}."]
        yield Entry(EVICTION, subject, summary, [state.quote(event), *details], fix)


def _which_pod(state: Records, pod: WorkloadKey) -> str:
    owners = state.owners_by_name(pod)
    if not (document := state.document(*pod)):
        return f"this pod of {title(owners[-1])} is gone" if owners else "it is gone"
    return "it is being deleted" if is_deleted(document) else "an earlier pod of that name is gone"


def _cause(state: Records, pod: WorkloadKey, event: Event) -> tuple[str, Sequence[str], str]:
    """Return who has ended a pod and why, the details, and the fix. Another pod of its workload stands for its spec."""
    owners = state.owners_by_name(pod)
    siblings = state.pods_of(owners[-1]) if owners else [state.document(*pod)]
    spec = mapping(siblings[0].get("spec")) if siblings else {}
    if event.reason == PREEMPTED:
        fix = "add capacity for both pods, or give the higher priority class to the one that matters more"
        return f"the scheduler preempted it for {_preemptor(state, event)}", [], fix
    if event.reason == TAINT_EVICTION:
        details = [state.quote(other) for other in state.events[pod] if other.reason == "NodeNotReady"][:1]
        fix = "find out why the node got the taint; add a toleration only if the pod is meant to stay on such a node"
        return "a NoExecute taint of its node evicted it", [*details, *_taints_now(state, pod[1], spec)], fix
    if not event.is_warning:
        return "a controller evicted it", [], "if that is unwanted, change the settings of that controller"
    found = _by_kubelet(state, spec, event)
    return found.summary, [], found.fix


def _by_kubelet(state: Records, spec: Object, event: Event) -> Explanation:
    """The kubelet gives the status of a pod the same reason and message as the event."""
    status = {"reason": event.reason, "message": event.message, "phase": "Failed"}
    return explain_status({"spec": {**spec, "nodeName": event.node}, "status": status}, state.gates)[0]


def _preemptor(state: Records, event: Event) -> str:
    """The message has only the UID of that pod (pkg/scheduler/framework/preemption, 1.34)."""
    words = event.message.split()
    for pod in state.snapshot.of("Pod"):
        if field_at(pod, "metadata.uid") in words:
            name, priority_class = "/".join(key_of(pod)[1:]), field_at(pod, "spec.priorityClassName")
            return f"{name}, which has the priority class {priority_class}" if priority_class else name
    return "a pod of a higher priority"


def _taints_now(state: Records, namespace: str, spec: Object) -> Iterator[str]:
    """Yield the taints that would evict the pod now. A toleration with tolerationSeconds only delays that."""
    if not isinstance(state, ClusterState):
        return
    lasting = [entry for entry in mappings(spec.get("tolerations")) if entry.get("tolerationSeconds") is None]
    tolerations = PodInfo(namespace, {}, {"tolerations": lasting}, state.gates).tolerations
    found: list[str] = []
    for name, node in zip(state.cluster.names, state.cluster.nodes, strict=True):
        taints = [taint for taint in node.taints if not any(entry.tolerates(taint) for entry in tolerations)]
        found += [f"{name} has {format_taint(taint)}" for taint in taints if taint.effect == NO_EXECUTE]
    if found:
        yield f"The event names neither the node nor the taint. Now {listed(found)}."
    else:
        yield "No node has such a taint now. Kubernetes sets one itself while a node is not ready or does not respond."
