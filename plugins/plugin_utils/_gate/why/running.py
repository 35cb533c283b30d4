# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a pod runs on its node, and what happens to it if that node fails or runs out of memory."""

from __future__ import annotations

from ....module_utils._base.text import plural
from ....module_utils._kube.api.objects import integer, mappings
from ....module_utils._kube.kubelet.oom import oom_score_adj
from ....module_utils._kube.kubelet.statuses import in_mebibytes
from ....module_utils._kube.resources.qos import qos_class
from ....module_utils._kube.resources.resource_lists import containers
from ....module_utils._kube.scheduling.cluster.node_set import node_count, node_numbers
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.plans.obstacles import listed, obstacles
from ....module_utils._kube.scheduling.scoring import scores_by_node
from ....module_utils._kube.scheduling.simulation.queue import Queue
from ....module_utils._kube.scheduling.simulation.successors import EVICTS_FROM_DEAD_NODE, Fate, Reason
from ....module_utils._kube.scheduling.simulation.survival import without_nodes
from .answers import Entry, title
from .nodes import has_usage, headroom, memory_capacity, ranked_pods
from .state import ClusterState

MAX_OBSTACLES = 3
_PREFERENCES = {
    "ImageLocality": "has the images",
    "InterPodAffinity": "suits the preferred pod affinities",
    "NodeAffinity": "suits its preferred node affinity",
    "NodeResourcesBalancedAllocation": "stays more balanced in CPU and memory",
    "NodeResourcesFit": "scores higher by its requested resources",
    "PodTopologySpread": "spreads the replicas better",
    "TaintToleration": "has fewer PreferNoSchedule taints",
}


def explain_running(state: ClusterState, pod: Pod) -> list[Entry]:
    """Return the three answers for a pod on a node. None of them is a problem."""
    subject = ("Pod", pod.namespace, pod.name)
    topics = {"placement": _placement, "node-failure": _node_failure, "memory-pressure": _memory_pressure}
    return [Entry(topic, subject, *explain(state, pod), is_problem=False) for topic, explain in topics.items()]


def _placement(state: ClusterState, pod: Pod) -> tuple[str, list[str]]:
    """No object records the scheduler's decision, so repeat it for the cluster as it is now."""
    running, cluster, node = state.running, state.cluster, pod.node_name
    own, successor = running.evictable(pod), running.successor(pod)
    start = f"it runs on {node}" if pod.ready else f"it is assigned to {node}"
    if pod.terminating:
        start = f"it is terminating on {node}"
    if own and own.controller.is_ignored:
        return f"{start}, as {'a static pod' if own.controller.kind == 'Node' else 'the pod of a DaemonSet'}", []
    if successor.pod_info.node_name:
        return f"{start}, which its template names in nodeName", []
    if not running.is_tried(successor.pod_info):
        return f"{start}, which the scheduler {pod.pod_info.scheduler_name} has selected", []
    with cluster.dry_run():
        cluster.discard(pod)
        cycle, fit = running.fit(successor.pod_info)
        found = obstacles(cycle, fit)
        usable = fit.feasible | fit.unknown
        scores = scores_by_node(cycle, list(node_numbers(usable)))
    found.sort(key=lambda obstacle: node not in obstacle.nodes)
    details = [obstacle.text for obstacle in found[:MAX_OBSTACLES]]
    if node not in scores:
        return f"{start}, but would not be scheduled there again", details
    if len(scores) == 1:
        return f"{start}, the only node that can take it", details
    totals = {name: sum(by_plugin.values()) for name, by_plugin in scores.items()}
    rival = max(sorted(set(totals) - {node}), key=totals.__getitem__)
    verdict = f"{node} and {rival} score the same ({totals[node]}), and the scheduler breaks ties at random."
    if totals[node] != totals[rival]:
        best, other = sorted((node, rival), key=totals.__getitem__, reverse=True)
        plugin = max(scores[best], key=lambda name: scores[best][name] - scores[other][name])
        verdict = f"Today {best} scores highest ({totals[best]}, {other} has {totals[other]}), mainly because it "
        verdict += f"{_PREFERENCES.get(plugin, 'scores higher')} ({plugin})."
        verdict += "" if best == node else " The scheduler never moves a running pod."
    return f"{start}, one of {node_count(usable)} nodes that can take it", [verdict, *details]


def _node_failure(state: ClusterState, pod: Pod) -> tuple[str, list[str]]:
    running, cluster, node = state.running, state.cluster, pod.node_name
    own, workload, start = running.evictable(pod), running.workload_of(pod), f"If {node} fails"
    if not own or not own.controller.kind:
        return f"{start}, it is lost: no controller would create it again.", []
    if own.controller.is_ignored:
        return f"{start}, it is down with its node, and no other pod takes its place.", []
    others = [
        other for other in running.workloads.get(workload, ()) if other.ready and other.node_name not in ("", node)
    ]
    serving = f"keeps {plural(len(others), 'ready pod')} on {listed(sorted({other.node_name for other in others}))}"
    summary = f"{start}, {title(workload)} {serving if others else 'is down until this pod is replaced'}."
    state.pin_irreplaceable()
    fate = running.owners.fate(pod, is_lost=True)
    if fate.reason is Reason.REJECTED:
        return summary, [f"No replacement could be created: {state.irreplaceable[workload]}"]
    if fate.reason is Reason.JOB_FAILS:
        return f"{start}, {fate.message}.", []
    with without_nodes(Queue(running.scheduler, running.owners), 1 << cluster.number[node]) as after:
        details = [f"{_delay(pod, fate)} {_landing(after.queue, pod)}".rstrip()]
    if (data := running.owners.left_data(pod)) and data.reason is Reason.DATA_STAYS:
        details.append(f"On another node, it lacks the data in {data.message}.")
    return summary, details


def _landing(queue: Queue, pod: Pod) -> str:
    cluster, successor = queue.scheduler.cluster, queue.successors.get(pod)
    while successor in queue.successors:  # Another pod has preempted it.
        successor = queue.successors[successor]
    if successor is None:
        return ""
    if successor in queue.pending and (hold := queue.hold(successor)):
        return f"It is not created: {hold.message}."
    if (number := cluster.pods.node_of(successor)) is None:
        result = queue.attempt(successor)
        causes = [found.text for found in obstacles(result.cycle, result.fit) if list(found.nodes) != [pod.node_name]]
        return f"It stays Pending: {'; '.join(causes[:MAX_OBSTACLES]) or 'there is no other node'}."
    if nomination := queue.nominations.get(successor):
        return f"It preempts {listed(nomination.victims)} on {nomination.node}."
    return f"It fits on {cluster.names[number]}."


def _delay(pod: Pod, fate: Fate) -> str:
    """Source: pkg/controller/tainteviction."""
    if fate.reason is Reason.NODE_DELETION:
        remedy = "you delete the Node, or give it the taint out-of-service"
        return f"The replacement starts only after {remedy}, because {fate.message}."
    pairs = zip(pod.pod_info.tolerations, mappings(pod.pod_info.spec.get("tolerations")), strict=True)
    seconds = [
        integer(entry.get("tolerationSeconds")) for parsed, entry in pairs if parsed.tolerates(EVICTS_FROM_DEAD_NODE)
    ]
    if not seconds:  # Admission would have added a toleration, but this pod has not passed it.
        return "The replacement starts when the node counts as unreachable."
    return f"The replacement starts {seconds[0]} seconds after the node counts as unreachable."


def _memory_pressure(state: ClusterState, pod: Pod) -> tuple[str, list[str]]:
    node, spec, kubelet = pod.node_name, pod.pod_info.spec, state.read_kubelet(pod.node_name)
    ranked, _exempt = ranked_pods(state, node, kubelet)
    ranks = [
        rank for rank, (other, _why) in enumerate(ranked) if (other.namespace, other.name) == (pod.namespace, pod.name)
    ]
    start, details = f"If {node} runs out of memory, the kubelet", []
    if not ranks:
        summary = f"{start} never evicts it, because it is static or critical."
    elif has_usage(ranked):
        summary = f"{start} evicts it as number {ranks[0] + 1} of {len(ranked)}: it {ranked[ranks[0]][1]}."
    else:
        summary = f"{start} first evicts the pods above their request. This one {ranked[ranks[0]][1]}."
    if room := headroom(state, node, kubelet):
        details.append(f"Evictions start after {in_mebibytes(max(room.amount, 0))} more: {room.reason}.")
    if capacity := memory_capacity(state, node):
        qos = qos_class(spec, state.gates)
        scores = (
            f"{entry.get('name')} {oom_score_adj(entry, spec, qos, capacity, state.gates)}"
            for entry in containers(spec)
        )
        details.append(f"If the kernel is faster, oom_score_adj counts, from -997 (last) to 1000: {listed(scores)}.")
    return summary, details
