# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a pod has no node, and the cheapest plans that give it one."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice

from ....module_utils._kube.api.objects import field_at, mapping, mappings, text
from ....module_utils._kube.kubelet.statuses import with_message
from ....module_utils._kube.scheduling.cluster.node_set import node_names
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.framework import CycleState
from ....module_utils._kube.scheduling.plans.causes import most_relevant_first, removal_advice, unmet_everywhere
from ....module_utils._kube.scheduling.plans.cheapest import (
    CORRECTION,
    MOVES,
    NODE_LABEL,
    ROLLOUT,
    UNCORDON,
    WEAKENING,
    Plan,
    Plans,
    cheapest_plans,
    plan_order,
)
from ....module_utils._kube.scheduling.plans.labels import is_typo
from ....module_utils._kube.scheduling.plans.moves import Move, any_of
from ....module_utils._kube.scheduling.plans.obstacles import Obstacle, listed, obstacles
from ....module_utils._kube.scheduling.plans.repairs import node_plans
from ....module_utils._kube.scheduling.plans.room import MAX_MOVES
from ....module_utils._kube.scheduling.plans.running import RunningCluster
from ....module_utils._kube.scheduling.results.scheduler import UNKNOWN_PROFILE
from ....module_utils._kube.scheduling.scaling.new_nodes import NodeModels
from .answers import PENDING, Advice, Entry, title
from .blockers import broken_nodes_for, oversized, unblocking_rollout, unused_requests
from .claims import unusable_claim
from .commands import chained, kubectl, move_commands
from .conditions import node_faults
from .demand import blocking_jobs, fewer_replicas, new_nodes
from .records import created_at
from .revisions import is_outdated, with_replacement
from .schedulers import other_scheduler, scheduler_error, scheduler_message, unready_scheduler
from .state import ClusterState
from .templates import Edit, edit_workload

MAX_PLANS = 3
MAX_OBSTACLES = 8
_ALLOW = "let the pod use other nodes, or ask an administrator to allow that change"
_AUTOSCALER_EVENTS = ("NotTriggerScaleUp", "TriggeredScaleUp")


def pod_to_explain(state: ClusterState, pods: Sequence[Pod]) -> Pod:
    """Return the newest of a workload's Pending pods: an older one may have a template that is corrected by now.

    One that has only just been created does not hide the problem of the others.
    """
    documents = {pod: state.running.document("Pod", pod.namespace, pod.name) for pod in pods}
    newest, *others = sorted(pods, key=lambda pod: created_at(documents[pod]), reverse=True)
    older = [pod for pod in others if not state.is_new(documents[pod])]
    if older and state.is_new(documents[newest]) and not pending_cause(state, newest)[0].is_problem:
        return older[0]
    return newest


def pending_cause(state: ClusterState, pod: Pod) -> tuple[Entry, list[Obstacle]]:
    """Return why a pod of `running.pending` waits, without plans. It has obstacles only if it needs a plan."""
    running, subject = state.running, ("Pod", pod.namespace, pod.name)
    result = running.attempt(running.successor(pod))
    cycle, fit = result.cycle, result.fit
    is_new = state.is_new(running.document(*subject))

    def waits(summary: str, fix: str = "", is_problem: bool = True) -> tuple[Entry, list[Obstacle]]:
        return Entry(PENDING, subject, f"Pending, {summary}", fix=fix, is_problem=is_problem), []

    if gates := pod.pod_info.scheduling_gates:
        return waits(f"because it has the scheduling gate {listed(gates)}", "check the controller that lifts the gate")
    if cycle.profile is UNKNOWN_PROFILE:
        return other_scheduler(state, pod, cycle, fit), []
    if (fit.feasible or not scheduler_message(state, pod)) and (entry := unready_scheduler(state, subject)):
        return entry, []
    if entry := unusable_claim(state, pod):
        return entry, []
    if (fit.feasible or fit.unknown) and (entry := scheduler_error(state, pod)):
        return entry, []
    if fit.feasible:
        start = f"although it fits on {any_of(sorted(node_names(fit.feasible, state.cluster.names)))}"
        if scheduler_message(state, pod):
            fix = "wait for the next attempt; if that fails too, pass the scheduler's settings with --scheduler-config"
            return waits(f"{start} now", fix)
        return waits(f"{start}: no scheduler has tried it yet", "check that kube-scheduler runs", not is_new)
    if fit.unknown:
        return waits(f"and the cause is unknown without {', '.join(fit.missing)}")
    if nomination := running.scheduler.failure(result).preemption:
        victims = listed(nomination.victims)
        return waits(
            f"until it has preempted {victims} on {nomination.node}", "wait for their grace period", not is_new
        )
    found = most_relevant_first(cycle, obstacles(cycle, fit))
    return _without_node(state, result.replica.pod, cycle, found), found


def _without_node(state: ClusterState, pod: Pod, cycle: CycleState, found: list[Obstacle]) -> Entry:
    """Lead with one cause. If it explains everything, the details omit the nodes that are unrelated."""
    subject = ("Pod", pod.namespace, pod.name)
    in_the_way = [obstacle.text for obstacle in found if obstacle.pods]
    if broken := broken_nodes_for(state, pod):
        fault = next(iter(node_faults(state, broken[0]).values()))
        summary = f"Pending, because {broken[0]}, which could take it, {fault.text}"
        return Entry(PENDING, subject, summary, in_the_way, fault.fix, broken_node=broken[0])
    if (plan := unblocking_rollout(state, pod)) and not edit_workload(state, pod, plan).verdict.risk:
        summary = "Pending, because its rollout blocks itself: an old pod is in its way, and waits for it"
        return Entry(PENDING, subject, summary, in_the_way, plan.text)
    if cause := unmet_everywhere(cycle):
        return Entry(PENDING, subject, f"Pending, because {cause}", [found[0].text, *oversized(state, pod, cycle)])
    if jobs := blocking_jobs(state, pod, found):
        return Entry(PENDING, subject, f"Pending, because {jobs.cause}", in_the_way, jobs.fix)
    details = [obstacle.text for obstacle in found[1:MAX_OBSTACLES]]
    if others := sum(len(obstacle.nodes) for obstacle in found[MAX_OBSTACLES:]):
        details.append(f"{others} more nodes have other causes")
    return Entry(PENDING, subject, f"Pending; {found[0].text}", details)


def explain_pending(state: ClusterState, pod: Pod) -> Entry:
    """Return what keeps a pod of `running.pending` off the nodes, what the cluster has recorded, and the plans."""
    entry, found = pending_cause(state, pod)
    message = scheduler_message(state, pod)
    if not entry.summary.endswith(with_message("", message)):
        entry = entry.with_details([with_message("The scheduler reports", message)])
    if found and (outage := unready_scheduler(state, entry.subject)):
        entry = entry.with_details([f"It is also {outage.summary}."])
    document = state.running.document(*entry.subject)
    entry = state.with_events(entry, [*state.events_of(document, *_AUTOSCALER_EVENTS), *state.warnings_of(document)])
    if not found:
        return entry
    entry = entry.with_details(unused_requests(state, pod, found))
    is_old = is_outdated(state, pod)
    entry = with_replacement(state, pod, entry) if is_old else entry
    return entry if entry.plans else _with_plans(state, pod, entry, found, is_old)


def _with_plans(state: ClusterState, pod: Pod, entry: Entry, found: list[Obstacle], is_old: bool) -> Entry:
    """A weaker pod and a new node are offered only if no other plan leaves the pod as it is."""
    state.pin_irreplaceable()
    successor, models = state.running.successor(pod), NodeModels(state.snapshot, state.gates)
    plans, is_complete = _candidates(state, successor, models)
    if is_old:
        plans = [plan for plan in plans if plan.kind in (MOVES, UNCORDON)]
    dropped: list[tuple[Plan, Edit]] = []

    def confirmed(candidates: Iterable[Plan]) -> list[Advice]:
        return list(islice(filter(None, (_advice(state, successor, plan, dropped) for plan in candidates)), MAX_PLANS))

    advice, details = confirmed(plan for plan in plans if plan.kind != WEAKENING), list(entry.details)
    if not entry.fix and all(each.kind == NODE_LABEL for each in advice):  # Perhaps no node deserves the label.
        details += _why_no_move(state.running, found, is_complete)
        advice += confirmed(plan for plan in plans if plan.kind == WEAKENING)
        if new_node := new_nodes(state, successor, models):
            advice[MAX_PLANS - 1 :] = [new_node]
    has_good_plan = bool(advice) and advice[0].kind not in (WEAKENING, "new-node")
    shown = [(plan, edit) for plan, edit in dropped if edit.is_rejected or not has_good_plan][:MAX_PLANS]
    details += (f"Not confirmed: {plan.text}, because {edit.verdict.risk}." for plan, edit in shown)
    fix = entry.fix
    if not (fix or has_good_plan):
        fix = fewer_replicas(state, successor, found, any(each.kind == WEAKENING for each in advice))
    if not (fix or advice):
        fix = _ALLOW if any(edit.is_rejected for _plan, edit in dropped) else _last_resort(state.running, found)
    if any(each.kind == ROLLOUT for each in advice):  # That plan is the fix, with its command.
        fix = ""
    return entry._replace(details=details, plans=advice[:MAX_PLANS], fix=fix)


def _candidates(state: ClusterState, pod: Pod, models: NodeModels) -> Plans:
    """Return the plans in the order in which the check of a manifest advises them, too."""
    running = state.running
    selector = field_at(running.document(*running.workload_of(pod)), "spec.selector")
    fixed = [*mapping(mapping(selector).get("matchLabels"))]
    fixed += [text(rule.get("key")) for rule in mappings(mapping(selector).get("matchExpressions"))]
    plans, is_complete = cheapest_plans(running, pod, running.daemon_node(pod), fixed)
    if not any(plan.kind == CORRECTION and is_typo(plan.changes[0]) for plan in plans):
        plans += node_plans(models, pod.pod_info)
    if rollout := unblocking_rollout(state, pod):
        plans.append(rollout)
    order = plan_order(running.scheduler.new_cycle(pod.pod_info), bool(running.daemon_node(pod)))
    return Plans(sorted(plans, key=lambda plan: order.index(plan.kind)), is_complete)


def _advice(state: ClusterState, pod: Pod, plan: Plan, dropped: list[tuple[Plan, Edit]]) -> Advice | None:
    """Return a plan with its commands, or add it to `dropped` if it may fail."""
    nodes, who = plan.nodes, "It"
    if plan.kind == MOVES:
        who = "The Pending pod"
        equals = sum(state.running.successor(other).pod_info is pod.pod_info for other in state.running.pending)
        notes = [f"Any of its {equals} equal Pending pods may get that room."] if equals > 1 else []
        notes += _gathered_replicas(state.running, plan.moves)
        commands = move_commands(state, plan.moves, pod if plan.keeps_cordons else None)
    else:
        edit = edit_workload(state, pod, plan)
        if edit.verdict.risk:
            if not plan.changed_nodes:  # Nothing has suggested that the pod would fit on these.
                dropped.append((plan, edit))
            return None
        commands = [kubectl(state, "uncordon", f"node/{change.uncordon}") for change in plan.changes if change.uncordon]
        if plan.priority_class and plan.priority_class.is_new:
            name, value, _is_new = plan.priority_class
            commands.append(kubectl(state, "create", "priorityclass", name, f"--value={value}"))
        commands, notes, nodes = chained([*commands, *edit.commands]), list(edit.notes), edit.verdict.nodes or nodes
    summary = f"{_capitalized(plan.text)}." + (f" {who} then gets {any_of(nodes)}." if nodes else "")
    return Advice(plan.kind, summary, nodes, commands, notes, plan.moves)


def _gathered_replicas(running: RunningCluster, moves: Sequence[Move]) -> Iterator[str]:
    """Yield a warning for each workload whose replicas are on several nodes now, and may end up on one."""
    targets = {str(move.pod): move.targets for move in moves}
    for workload in dict.fromkeys(move.workload for move in moves):
        pods = [pod for pod in running.workloads[workload] if pod.node_name]
        places = [set(targets.get(str(pod), [pod.node_name])) for pod in pods]
        shared = sorted(set.intersection(*places))
        if shared and len({pod.node_name for pod in pods}) > 1:
            verb = "may run" if any(len(nodes) > 1 for nodes in places) else "run"
            yield f"Warning: all {len(pods)} replicas of {title(workload)} then {verb} on {any_of(shared)}."


def _why_no_move(running: RunningCluster, found: list[Obstacle], is_complete: bool) -> Iterator[str]:
    blocking = [pod for obstacle in found for pod in obstacle.pods]
    if not is_complete:
        yield "The search for moves and preemptions has reached its limit, so it may have missed one."
    elif blocking:
        staying = [f"{pod} {reason}" for pod in blocking if (reason := running.stays_because(pod))]
        reasons = f": {listed(staying)}" if staying else ""
        yield f"Moving up to {MAX_MOVES} pods is not certain to make room{reasons}."


def _last_resort(running: RunningCluster, found: list[Obstacle]) -> str:
    first = found[0]
    if not first.pods:
        return ""
    removal = removal_advice({pod: running.top_owner(pod) for pod in first.pods[:1]}, first.nodes[0])
    return f"remove or shrink pods on {first.nodes[0]}; for example, {removal}"


def _capitalized(sentence: str) -> str:
    return sentence[:1].upper() + sentence[1:]
