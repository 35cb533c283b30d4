# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name the pods that keep a pod of the release Pending, and turn the plans of the scheduling engine into fixes."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from ....module_utils._base.errors import InputError
from ....module_utils._input.schedule_options import schedule_request
from ....module_utils._kube.api.exports import without_past_and_derived
from ....module_utils._kube.api.objects import field_at, mapping, mappings, text
from ....module_utils._kube.api.workloads import PodTemplateRef, WorkloadKey, pod_templates
from ....module_utils._kube.results.schedule import pending_pods
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.plans.causes import plain_cause, removal_advice
from ....module_utils._kube.scheduling.plans.cheapest import LABEL, MOVES, PRIORITY, Plan, cheapest_plans
from ....module_utils._kube.scheduling.plans.moves import Move
from ....module_utils._kube.scheduling.plans.obstacles import obstacles
from ....module_utils._kube.scheduling.plans.running import RunningCluster
from ....module_utils._kube.scheduling.results.preemption import preempt
from ....module_utils._kube.scheduling.results.scheduler import SchedulingResult
from ..request.request import Request
from .fixes import Fix
from .restarts import Restarts, find_restarts, restart_fix
from .trials import with_cluster_objects, with_moved_pods, with_parts

MAX_WORKLOADS = 10  # A search can take seconds, and one screen shows no more.
MAX_PODS = 3  # For more Pending pods of a workload, moves are no simple fix.
_ABOVE_CRITICAL = 2_000_002_000


class Culprits(NamedTuple):
    """Why the first Pending pod of a workload has no node. `removal` names the fewest pods that would have to go."""

    cause: str
    removal: str = ""
    plans: Sequence[Plan] = ()
    pending: int = 1  # the pods of the workload without a node
    restarts: Restarts | None = None
    is_complete: bool = True  # If not, the search for plans has reached its limit.
    local_claim: str = ""  # Its volume ties the pod to certain nodes, so a new one does not help.


def find_culprits(request: Request, keys: Collection[WorkloadKey]) -> dict[WorkloadKey, Culprits]:
    """Return the culprits of these workloads, with plans for the first `MAX_WORKLOADS`."""
    if not (keys and request.cluster):
        return {}
    manifests = request.with_documents(without_past_and_derived(request.manifests.documents.documents)).manifests
    found: dict[WorkloadKey, Culprits] = {}
    running, (loaded, _gates, paths, namespace) = None, manifests
    release = [template for each in loaded.documents for template in pod_templates(each.value, paths, namespace)]
    try:
        for scheduler, template, result in pending_pods(
            schedule_request(manifests, request.cluster, request.options.schedule, request.options.apply_method)
        ):
            if template.key in found:
                found[template.key] = found[template.key]._replace(pending=found[template.key].pending + 1)
            elif template.key in keys and len(found) < MAX_WORKLOADS:
                running = running or RunningCluster(scheduler)
                found[template.key] = _culprits(running, template, result, release)
            elif template.key in keys:
                in_the_way = obstacles(result.cycle, result.fit)
                has_pods = any(obstacle.pods for obstacle in in_the_way)
                found[template.key] = Culprits(plain_cause(result.cycle, in_the_way), is_complete=not has_pods)
    except InputError:  # The checks have left out a malformed object, and report it.
        return {}
    for key, own in found.items():
        if own.removal and own.pending > 1:
            found[key] = own._replace(removal=f"for the first of its {own.pending} Pending pods, {own.removal}")
    return found


def plan_fixes(request: Request, templates: Sequence[PodTemplateRef], culprits: Culprits) -> Iterator[Fix]:
    """Yield the fixes for the templates of an object that need neither a new node nor a weaker pod, cheapest first."""
    template = templates[0]
    if culprits.restarts:
        yield restart_fix(request, culprits.restarts)
    restarted = set(culprits.restarts.targets if culprits.restarts and culprits.pending == 1 else ())
    for plan in culprits.plans:
        if plan.kind == MOVES and culprits.pending <= MAX_PODS:
            if not restarted.issuperset(move.pod for move in plan.moves):
                yield _moves_for_all(request, template, plan, culprits.pending)
        elif plan.priority_class:
            name, value, is_new = plan.priority_class
            specs = ((each.written.get("spec"), {**each.spec, "priorityClassName": name}) for each in templates)
            changed = with_parts(request, template.owner, specs)
            added = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}}
            yield Fix(PRIORITY, plan.text, with_cluster_objects(changed, [{**added, "value": value}] if is_new else []))
        elif plan.kind == LABEL:
            labels = mapping(field_at(template.written, "metadata.labels"))
            kept = {key: value for key, value in labels.items() if key != plan.dropped_label}
            yield Fix(LABEL, plan.text, with_parts(request, template.owner, [(labels, kept)]))


def _culprits(
    running: RunningCluster, template: PodTemplateRef, result: SchedulingResult, release: Sequence[PodTemplateRef]
) -> Culprits:
    pod = result.replica.pod
    running.pending = [other for other in running.pending if str(other) != str(pod)]  # An exported pod is in both.
    selector = mapping(field_at(template.owner, "spec.selector"))
    fixed = {
        *mapping(selector.get("matchLabels")),
        *(text(rule.get("key")) for rule in mappings(selector.get("matchExpressions"))),
    }
    found = obstacles(result.cycle, result.fit)
    if not any(obstacle.pods for obstacle in found):
        return Culprits(plain_cause(result.cycle, found))
    plans, is_complete = cheapest_plans(running, pod, result.replica.daemon_node, fixed)
    useful = [plan for plan in plans if plan.kind in (LABEL, MOVES, PRIORITY)]
    restarts = find_restarts(running, pod.pod_info, found)
    cause, removal = plain_cause(result.cycle, found), _removal(running, result, release)
    return Culprits(
        cause, removal, useful, restarts=restarts, is_complete=is_complete, local_claim=_local_claim(result)
    )


def _local_claim(result: SchedulingResult) -> str:
    storage = result.cycle.cluster.storage
    for claim in storage.claims_of(result.cycle.pod_info):
        terms = storage.volumes[claim.volume].affinity if claim.volume in storage.volumes else None
        rules = (rule for term in terms or () for rule in term.expressions)
        if any(rule.key.endswith(("/hostname", "/node", "/nodename")) and rule.operator == "In" for rule in rules):
            return claim.name
    return ""


def _removal(running: RunningCluster, result: SchedulingResult, release: Sequence[PodTemplateRef]) -> str:
    """The victims of a pod that outranks all others are the fewest and least important ones."""
    pod_info = result.cycle.pod_info
    cycle, fit = running.fit(replace(pod_info, spec={**pod_info.spec, "priority": _ABOVE_CRITICAL}))
    for candidate in preempt(cycle, fit, running.scheduler.budgets).candidates[:1]:
        owners = {pod: _owner(running, pod, release) for pod in candidate.victims}
        removal = removal_advice(owners, running.cluster.names[candidate.number])
        containers = [{**container, "ports": []} for container in mappings(pod_info.spec.get("containers"))]
        if (
            pod_info.ports
            and running.fit(replace(pod_info, spec={**pod_info.spec, "containers": containers}))[1].feasible
        ):
            return f"use a free host port, or {removal}"
        return removal
    return ""


def _owner(running: RunningCluster, pod: Pod, release: Sequence[PodTemplateRef]) -> WorkloadKey:
    """The snapshot lacks the pods of the release. Their names begin with the name of their workload."""
    keys = [each.key for each in release if f"{pod}-".startswith(f"{each.namespace}/{each.name}-")]
    if running.evictable(pod) or not keys:
        return running.top_owner(pod)
    return max(keys, key=lambda key: len(key[2]))


def _moves_for_all(request: Request, template: PodTemplateRef, plan: Plan, pending: int) -> Fix:
    """A plan makes room for one pod. The next one gets its own, in the cluster after these moves."""
    moves, request = list(plan.moves), _after(request, plan.moves)
    for _pod in range(pending - 1):
        culprits = find_culprits(request, [template.key]).get(template.key)
        further = [move for more in culprits.plans if more.kind == MOVES for move in more.moves] if culprits else []
        moves, request = moves + further, _after(request, further)
    return Fix(MOVES, "move " + ", then ".join(move.text for move in moves), request)


def _after(request: Request, moves: Sequence[Move]) -> Request:
    return with_moved_pods(request, {move.pod: move.targets[0] for move in moves})
