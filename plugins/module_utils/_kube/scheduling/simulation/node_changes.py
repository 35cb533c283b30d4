# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearse new labels and taints of nodes: which running pods they evict, and which could not start again.

Sources, Kubernetes 1.33 to 1.37: pkg/controller/tainteviction, and NodeShouldRunDaemonPod in pkg/controller/daemon.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from ...api.objects import NO_EXECUTE
from ...api.versions import FeatureGates
from ..cluster.pod import Pod
from ..cluster.snapshot import Document, Snapshot
from ..filtering import find_feasible_nodes
from ..results.details import format_taint
from ..results.replicas import Replica
from ..results.scheduler import Scheduler
from .queue import Queue
from .successors import Owners


class Disruption(NamedTuple):
    """The running pods of a node, as `namespace/name`, that a change harms in the same way."""

    node: str
    pods: tuple[str, ...]
    harm: str
    blocks: bool


def rehearse_node_changes(
    snapshot: Snapshot, changed: Sequence[Document], gates: FeatureGates, exempt: Collection[str] = ()
) -> list[Disruption]:
    """Return what the `changed` Nodes do to the pods on them, except on the `exempt` ones.

    A pod that its node would no longer accept keeps running. It counts only if all these pods do not fit elsewhere.
    A DaemonSet wants no pod on such a node, so it lacks none, and its pod does not block the change.
    """
    before, after = Scheduler(snapshot, (), gates), Scheduler(snapshot.with_objects(changed), (), gates)
    owners = Owners(after.cluster)
    harms: dict[tuple[str, str, bool], list[str]] = {}
    displaced: list[Pod] = []
    for name in sorted({node["metadata"]["name"] for node in changed}.intersection(before.cluster.names) - {*exempt}):
        for pod in sorted(before.cluster.pods.by_node[before.cluster.number[name]], key=str):
            controller = owners.evictables[0][pod.namespace, pod.name].controller
            if pod.terminating or controller.kind == "Node":
                continue
            new = Pod(pod.name, controller.unscheduled(pod.pod_info), name)
            if cause := next(_evictions(before, after, new, controller.kind), ""):
                harms.setdefault((name, f"would be evicted, because {cause}", True), []).append(str(pod))
                displaced += [new] if controller.kind not in ("", "DaemonSet") else []
            elif _fits_its_node(before, new) and not _fits_its_node(after, new):
                if controller.kind == "DaemonSet":
                    harm = "would keep running, but a DaemonSet starts no new pod on a node that does not accept it"
                    harms.setdefault((name, harm, False), []).append(str(pod))
                else:
                    displaced.append(new)
    for pod, harm, blocks in _restart(after, owners, displaced):
        harms.setdefault((pod.node_name, harm, blocks), []).append(str(pod))
    return [Disruption(node, tuple(pods), harm, blocks) for (node, harm, blocks), pods in sorted(harms.items())]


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


def _restart(scheduler: Scheduler, owners: Owners, pods: Sequence[Pod]) -> Iterator[tuple[Pod, str, bool]]:
    """Replace the pods. Yield those that get no node or preempt others, each with the harm, and whether it blocks."""
    queue = Queue(scheduler, owners)
    for pod in pods:
        scheduler.cluster.remove_existing(pod)
        queue.add(Replica(pod))
    list(queue.run())
    for pod in pods:
        if pod in queue.pending:
            yield pod, f"could not start again: {queue.message(pod)}", True
        for victim in queue.nominations[pod].victims if pod in queue.nominations else ():
            successor = queue.successors.get(victim)
            is_lost = (
                successor is None or scheduler.cluster.pods.node_of(successor) is None or successor in queue.nominations
            )
            yield pod, f"could start again only by preempting {victim}; {queue.outcome(victim)}", is_lost
