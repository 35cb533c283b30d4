# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearse new labels and taints of nodes: which running pods they evict, and which could not start again.

Sources, Kubernetes 1.33 to 1.37: pkg/controller/tainteviction, and NodeShouldRunDaemonPod in pkg/controller/daemon.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple, Optional

from ...api.objects import NO_EXECUTE
from ...api.versions import FeatureGates
from ..cluster.pod import Pod
from ..cluster.snapshot import Document, Snapshot
from ..filtering import find_feasible_nodes
from ..results.details import format_taint
from ..results.replicas import Replica
from ..results.scheduler import Scheduler
from .queue import Queue
from .successors import Fate, Owners, Reason
from .victims import outcome


class Disruption(NamedTuple):
    """The running pods of a node, as `namespace/name`, that a change harms in the same way."""

    node: str
    pods: tuple[str, ...]
    harm: str
    blocks: bool
    reason: Reason  # the fate of their successors


class _Harm(NamedTuple):
    text: str
    blocks: bool
    reason: Reason = Reason.SUCCESSOR


_DAEMON_STAYS = _Harm("would keep running, but a DaemonSet starts no new pod on a node that does not accept it", False)


def rehearse_node_changes(
    snapshot: Snapshot, changed: Sequence[Document], gates: FeatureGates, exempt: Collection[str] = ()
) -> list[Disruption]:
    """Return what the `changed` Nodes do to the pods on them, except on the `exempt` ones.

    A pod that its node would no longer accept keeps running. It counts only if a restart would do harm.
    A DaemonSet wants no pod on such a node, so it lacks none, and its pod does not block the change.
    """
    before, after = Scheduler(snapshot, (), gates), Scheduler(snapshot.with_objects(changed), (), gates)
    owners = Owners(after.cluster)
    harms: dict[tuple[str, _Harm], list[str]] = {}
    displaced: dict[Pod, str] = {}  # with the cause of its eviction, if any
    for name in sorted({node["metadata"]["name"] for node in changed}.intersection(before.cluster.names) - {*exempt}):
        for pod in sorted(after.cluster.pods.by_node[after.cluster.number[name]], key=str):
            controller = owners.evictables[0][pod.namespace, pod.name].controller
            if pod.terminating or controller.kind == "Node":
                continue
            new = Pod(pod.name, controller.unscheduled(pod.pod_info), name)
            if cause := next(_evictions(before, after, new, controller.kind), ""):
                if controller.kind == "DaemonSet":
                    harms.setdefault((name, _eviction(cause)), []).append(str(pod))
                else:
                    displaced[pod] = cause
            elif _fits_its_node(before, new) and not _fits_its_node(after, new):
                if controller.kind == "DaemonSet":
                    harms.setdefault((name, _DAEMON_STAYS), []).append(str(pod))
                else:
                    displaced[pod] = ""
    for pod, harm in _restart(Queue(after, owners), displaced) if displaced else ():
        harms.setdefault((pod.node_name, harm), []).append(str(pod))
    found = [Disruption(node, tuple(pods), *harm) for (node, harm), pods in harms.items()]
    return sorted(found, key=lambda each: (each.node, each.harm))


def _eviction(cause: str, fate: Optional[Fate] = None) -> _Harm:
    harm = _Harm(f"would be evicted, because {cause}", True, fate.reason if fate else Reason.SUCCESSOR)
    return harm._replace(text=f"{harm.text}; {fate.message}") if fate and fate.reason is Reason.JOB_FAILS else harm


def _evictions(before: Scheduler, after: Scheduler, pod: Pod, controller: str) -> Iterator[str]:
    old, new = (each.cluster.nodes[each.cluster.number[pod.node_name]] for each in (before, after))
    for taint in new.taints:
        if taint.effect == NO_EXECUTE and taint not in old.taints and not pod.pod_info.tolerates_forever(taint):
            yield f"of the taint {format_taint(taint)}"
    if controller == "DaemonSet" and _selects_its_node(before, pod) and not _selects_its_node(after, pod):
        yield "the DaemonSet would no longer select the node"


def _selects_its_node(scheduler: Scheduler, pod: Pod) -> bool:
    return bool(scheduler.new_cycle(pod.pod_info).selected_nodes >> scheduler.cluster.number[pod.node_name] & 1)


def _fits_its_node(scheduler: Scheduler, pod: Pod) -> bool:
    cluster = scheduler.cluster
    with cluster.dry_run():
        cluster.remove_existing(pod)
        fit = find_feasible_nodes(scheduler.new_cycle(pod.pod_info))
    return bool((fit.feasible | fit.unknown) >> cluster.number[pod.node_name] & 1)


def _restart(queue: Queue, displaced: Mapping[Pod, str]) -> Iterator[tuple[Pod, _Harm]]:
    """Replace the pods as a drain does, and yield each harm. One that is not evicted only shows a later restart."""
    cluster, owners = queue.scheduler.cluster, queue.owners
    queue.add_unassigned()
    list(queue.run())
    successors = {}
    for pod, cause in displaced.items():
        if cluster.pods.node_of(pod) is None:  # A Pending pod has preempted it.
            if cause:
                yield pod, _eviction(cause)
            continue
        queue.discard(pod)
        if cause or owners.fate(pod, failures=len(displaced)).reason is Reason.SUCCESSOR:
            fate = queue.replace(pod)
            if pod in queue.successors:
                successors[pod] = queue.successors[pod]
            if cause:
                yield pod, _eviction(cause, fate)
        else:  # Its user would create it again.
            successors[pod] = Pod(pod.name, pod.pod_info)
            queue.add(Replica(successors[pod]))
    list(queue.run())
    for pod, successor in successors.items():
        yield from ((pod, harm) for harm in _harms(queue, pod, successor, bool(displaced[pod])))


def _harms(queue: Queue, pod: Pod, successor: Pod, is_evicted: bool) -> Iterator[_Harm]:
    cluster = queue.scheduler.cluster
    if successor in queue.pending:
        reason, message = queue.fate_of_pending(successor)
        # What holds it back was there before, but must not hide that no node is left.
        if not (is_evicted or queue.attempt(successor).fit.feasible):
            reason, message = Reason.UNSCHEDULABLE, queue.message(successor)
        yield _Harm(f"could not start again: {message}", is_evicted or reason is Reason.UNSCHEDULABLE, reason)
        return
    for victim in queue.nominations[successor].victims if successor in queue.nominations else ():
        next_pod = queue.successors.get(victim)
        is_lost = next_pod is None or cluster.pods.node_of(next_pod) is None or next_pod in queue.nominations
        yield _Harm(f"could start again only by preempting {victim}; {outcome(queue, victim)}", is_lost)
    if cluster.pods.node_of(successor) != cluster.number[pod.node_name] and (data := queue.owners.left_data(pod)):
        lacks = "without the data in" if data.reason is Reason.DATA_STAYS else "and may keep data in"
        yield _Harm(f"would start again on another node, {lacks} {data.message}", False, data.reason)
