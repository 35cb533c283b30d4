# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice for all Pending pods of a workload together: more nodes, fewer replicas, or one job at a time."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping, Sequence
from functools import cache, partial
from typing import Any, NamedTuple

from ....module_utils._base.text import plural
from ....module_utils._kube.api.edits import REMOVE, with_changes
from ....module_utils._kube.api.objects import field_at, mapping, mappings
from ....module_utils._kube.api.selectors import selects
from ....module_utils._kube.api.workloads import JOB_KINDS, SCALABLE_KINDS, WorkloadKey, pod_templates
from ....module_utils._kube.scheduling.cluster.owners import ends_by_itself
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.cluster.terms import PREFERRED, REQUIRED
from ....module_utils._kube.scheduling.plans.edits import confirm_template
from ....module_utils._kube.scheduling.plans.obstacles import Obstacle, listed
from ....module_utils._kube.scheduling.plans.running import RunningCluster
from ....module_utils._kube.scheduling.results.replicas import POD_TEMPLATE_HASH, Replica
from ....module_utils._kube.scheduling.scaling.new_nodes import MAX_NEW_NODES, Demand, Model, NodeModels
from ....module_utils._kube.scheduling.scaling.node_kinds import describe, models_for
from ....module_utils._kube.scheduling.simulation.rollout_limits import allow_unavailable
from ....module_utils._kube.scheduling.simulation.sequence import Simulation
from .answers import Advice, title
from .controllers import wanted_pods
from .state import ClusterState
from .templates import with_sidecars

MAX_MODELS = 3
_ANTI_AFFINITY = "spec.template.spec.affinity.podAntiAffinity"


class BlockingJobs(NamedTuple):
    """Why a job waits for other jobs that wait, too. The `fix` is empty unless their room is enough."""

    cause: str
    fix: str


def new_nodes(state: ClusterState, pod: Pod, models: NodeModels) -> Advice | None:
    """Return the fewest nodes of one kind that the workload's Pending pods need. They have DaemonSets' pods, too."""
    running, demand = state.running, Demand(pod.pod_info, 1, 1)
    if running.daemon_node(pod):
        return None
    revision = pod.pod_info.labels.get(POD_TEMPLATE_HASH)
    others = [other for other in running.workloads[running.workload_of(pod)] if other.name != pod.name]
    others = [other for other in others if not other.node_name and running.is_tried(other.pod_info)]
    others = [running.successor(other) for other in others if other.pod_info.labels.get(POD_TEMPLATE_HASH) == revision]

    @cache
    def served(model: Model, count: int) -> int:
        larger = state.with_objects(list(models.copies(model, (f"added-node-{number}" for number in range(count)))))
        return _fitting(larger, [pod, *others]) if larger.fit(pod.pod_info)[1].feasible else 0

    for model in models_for(models, demand)[:MAX_MODELS]:
        if served(model, 1):
            counts = range(1, min(len(others) + 1, MAX_NEW_NODES) + 1)
            most = served(model, counts[-1])
            count = counts[bisect_left(counts, most, key=partial(served, model))]
            notes = []
            if others:
                share = "its" if most > len(others) else f"{most} of its"
                notes.append(f"That is enough for {share} {len(others) + 1} Pending pods.")
            return Advice("new-node", f"Add {describe(models, model, count, demand.topology_keys)}.", notes=notes)
    return None


def fewer_replicas(state: ClusterState, pod: Pod, found: Sequence[Obstacle], has_weaker_plan: bool) -> str:
    """Return the tried fixes for replicas that avoid each other, and so need a node each."""
    running, pod_info = state.running, pod.pod_info
    workload = running.workload_of(pod)
    placed = [other for other in running.workloads[workload] if other.node_name]
    avoids_itself = any(selects(term.selector, pod_info.labels) for term in pod_info.anti_affinity)
    is_in_own_way = any(other in placed for obstacle in found for other in obstacle.pods)
    if workload[0] not in SCALABLE_KINDS or not (avoids_itself and is_in_own_way):
        return ""
    fixes = [f"run {plural(len(placed), 'replica')}"]
    if running.is_rolling_out(workload):  # The old pods may lack the rule, and share a node.
        with running.cluster.dry_run():
            for other in placed:
                running.cluster.discard(other)
            count = _fitting(running, [Pod(other.name, pod_info) for other in running.workloads[workload]])
        is_fewer = 0 < count < wanted_pods(state.document(*workload))
        fixes = _tried(state, pod, f"run {plural(count, 'replica')}", {"spec.replicas": count}, 1) if is_fewer else []
    rules = mapping(field_at(state.document(*workload), _ANTI_AFFINITY))
    required = [{"weight": 100, "podAffinityTerm": term} for term in mappings(rules.get(REQUIRED))]
    if required and not has_weaker_plan:
        preferred = [*mappings(rules.get(PREFERRED)), *required]
        changes = {f"{_ANTI_AFFINITY}.{REQUIRED}": REMOVE, f"{_ANTI_AFFINITY}.{PREFERRED}": preferred}
        missing = max(wanted_pods(state.document(*workload)) - len(placed), 0)
        fixes += _tried(state, pod, "make the anti-affinity preferred instead of required", changes, missing + 1)
    return "; or ".join(fixes)


def _tried(state: ClusterState, pod: Pod, advice: str, changes: Mapping[str, Any], unavailable: int) -> list[str]:
    """Return the advice if its rollout finishes. A Deployment may also have to stop old pods first."""
    document = state.document(*state.running.workload_of(pod))
    if not field_at(document, "spec.template"):
        return []
    variants = {advice: changes}
    if document["kind"] == "Deployment":
        edit = allow_unavailable(unavailable)
        variants[f"{advice}, and {edit.text}"] = {**changes, **edit.changes}
    for text, fields in variants.items():
        changed = with_changes(document, fields)
        changed = with_changes(changed, {"spec.template": with_sidecars(changed["spec"]["template"], pod)})
        (template,) = pod_templates({**changed, "apiVersion": ""})
        if not confirm_template(state.running, pod, template).risk:
            return [text]
    return []


def blocking_jobs(state: ClusterState, pod: Pod, found: Sequence[Obstacle]) -> BlockingJobs | None:
    """Return the cause if the pods of an operator's job wait for those of other jobs that also lack pods."""
    running, own = state.running, state.running.top_owner(pod)
    if not _is_of_operators_job(running, pod):
        return None
    waiting: dict[WorkloadKey, list[Pod]] = {}
    for other in running.pending:
        waiting.setdefault(running.top_owner(other), []).append(running.successor(other))
    holders = (other for obstacle in found for other in obstacle.pods if _is_of_operators_job(running, other))
    jobs = [job for job in dict.fromkeys(map(running.top_owner, holders)) if job != own and job in waiting]
    if not jobs:
        return None
    names = listed(map(title, jobs))
    cause = f"{names} {'hold the room, and wait' if jobs[1:] else 'holds the room, and waits'} for pods, too"
    owners = {other: running.top_owner(other) for other, _number in running.cluster.pods}
    if own in owners.values():
        cause += "; jobs that need all their pods at once block each other"
    with running.cluster.dry_run():
        for index, job in enumerate(jobs, start=1):
            for other in (each for each in owners if owners[each] == job):
                running.cluster.discard(other)
            if _fitting(running, waiting[own]) == len(waiting[own]):
                return BlockingJobs(
                    cause, f"to run this job first, suspend or delete {listed(map(title, jobs[:index]))}"
                )
    return BlockingJobs(cause, "")


def _is_of_operators_job(running: RunningCluster, pod: Pod) -> bool:
    """The pods of a plain Job take turns."""
    is_plain = running.top_owner(pod)[0] in (*JOB_KINDS, "Pod")
    return not (is_plain or pod.terminating) and ends_by_itself(running.document("Pod", pod.namespace, pod.name))


def _fitting(running: RunningCluster, pods: Sequence[Pod]) -> int:
    """Return how many of the pods get a node. The cluster is unchanged afterward."""
    with running.cluster.dry_run():
        simulation = Simulation(running.scheduler)
        return sum(simulation.schedule(Replica(pod)).number is not None for pod in pods)
