# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give the findings about room only fixes that the gate has tried: each resolves its finding and adds no error."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from itertools import zip_longest

from ....module_utils._kube.api.findings import NO_NEW_NODE, Finding, Subject
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.workload import WorkloadReport
from ....module_utils._kube.scheduling.scaling.new_nodes import NodeModels
from ..request.findings import lacks_room, stuck_with_room
from ..request.request import Request
from .capacity import CapacityPlanner, Shortage
from .culprits import Culprits, find_culprits, plan_fixes
from .fixes import Fix, loss_fixes, pod_fixes, rollout_fixes
from .trials import AT_LIMIT, Check, Trials, demand_of, lacking_room, node_models

MAX_FIXES = 3
_DENIED, _LOSS, _PENDING = "admission-denied", "loss-not-survived", "unschedulable"


def with_advice(request: Request, result: GateResult, check: Check) -> GateResult:
    """Return the result with tried fixes: in the order of `plan_order`, and new nodes last."""
    others = stuck_with_room(result)

    def is_advised(finding: Finding) -> bool:
        return lacks_room(finding) and (finding.object, finding.rule) not in others

    rules: dict[Subject, set[str]] = {}
    for finding in filter(is_advised, result.findings):
        rules.setdefault(finding.object, set()).add(finding.rule)
    workloads = lacking_room(each for each in result.workloads if each.subject in rules)
    if not workloads:
        return result
    models, capacity = node_models(request, result), _capacity_fixes(request, result, check, workloads, is_advised)

    trials, tried = Trials(request, result, check), {subject: list[Fix]() for subject in workloads}
    refused = [each.object for each in result.findings if each.pending == NO_NEW_NODE][: trials.left]
    pending = {own[0].template.key: subject for subject, own in workloads.items() if _PENDING in rules[subject]}
    culprits = {pending[key]: found for key, found in find_culprits(request, pending).items()}
    candidates = [
        _candidates(request, own, rules[subject], models, subject in refused, culprits.get(subject))
        for subject, own in workloads.items()
    ]
    denied: dict[Subject, str] = {}
    cut = {subject for subject, found in culprits.items() if not found.is_complete}
    for fixes in zip_longest(*candidates):  # Every workload gets its first trial before any gets a second.
        for subject, fix in zip(workloads, fixes, strict=True):
            if not fix or len(tried[subject]) == MAX_FIXES or any(map(fix.contains, tried[subject])):
                continue
            if not trials.left:
                cut.add(subject)
            if not (trial := trials.run(fix.request)):
                continue
            if denial := _new_denial(result, trial, subject):
                denied.setdefault(subject, f"admission rules out the fix to {fix.text}: {denial}")
            elif _resolves(trial, subject, rules[subject], fix) and not trials.adds_errors(trial):
                tried[subject].append(fix)

    findings = [
        _advised(each, workloads[each.object], tried[each.object], capacity, culprits.get(each.object))
        if each.object in tried and is_advised(each)
        else each
        for each in result.findings
    ]
    remarks = {**{subject: AT_LIMIT for subject in cut if not tried[subject]}, **denied}
    findings = [_with_remark(each, remarks.get(each.object)) if is_advised(each) else each for each in findings]
    reports = [_with_tried(each, tried[each.subject]) if each.subject in tried else each for each in result.workloads]
    return result._replace(findings=findings, workloads=reports)


def _capacity_fixes(
    request: Request,
    result: GateResult,
    check: Check,
    subjects: Container[Subject],
    is_advised: Callable[[Finding], bool],
) -> dict[Shortage, str]:
    """Count the nodes that all replicas need, even if the user has asked about each pod alone."""
    if not request.options.schedule.sequence:
        request = request.with_schedule(sequence=True)
        if not (trial := Trials(request, result, check).run(request)):
            return {}
        result = trial
    lacking = lacking_room(each for each in result.workloads if each.subject in subjects)
    demands = [(subject, demand) for subject, own in lacking.items() for demand in map(demand_of, own) if demand]
    planner = CapacityPlanner(request, result, node_models(request, result), Trials(request, result, check), is_advised)
    return planner.fixes(demands)


def _candidates(
    request: Request,
    workloads: Sequence[WorkloadReport],
    rules: set[str],
    models: NodeModels,
    is_refused: bool,
    culprits: Culprits | None,
) -> Iterator[Fix]:
    workload = workloads[0]
    plans = plan_fixes(request, [each.template for each in workloads], culprits) if culprits else ()
    yield from pod_fixes(request, workloads, models, is_refused, plans)
    if "rollout-stuck" in rules:
        yield from rollout_fixes(request, workload)
    if _LOSS in rules:
        yield from loss_fixes(request, workload, models)


def _resolves(trial: GateResult, subject: Subject, rules: set[str], fix: Fix) -> bool:
    """Other changes of the workload need not make up for lost nodes."""
    remaining = {each.rule for each in trial.findings if each.object == subject and lacks_room(each)}
    return _LOSS not in remaining if fix.is_for_loss else not remaining & rules - {_LOSS}


def _new_denial(result: GateResult, trial: GateResult, subject: Subject) -> str:
    """Return the message of an admission policy that denies a workload only after a fix, or ""."""
    before, after = (
        [each.message for each in run.findings if (each.rule, each.object) == (_DENIED, subject) and each.is_blocking]
        for run in (result, trial)
    )
    return next((message for message in after if message not in before), "")


def _with_remark(finding: Finding, remark: str | None) -> Finding:
    return finding._replace(fix="; ".join(filter(None, (finding.fix, remark)))) if remark else finding


def _advised(
    finding: Finding,
    workloads: Sequence[WorkloadReport],
    fixes: list[Fix],
    capacity: Mapping[Shortage, str],
    culprits: Culprits | None,
) -> Finding:
    """The plain cause takes the place of the scheduler's sentence."""
    if not (finding.rule == _PENDING and culprits):
        return finding._replace(fix=_text(finding, fixes, capacity, Culprits("")))
    advised = finding._replace(fix=_text(finding, fixes, capacity, culprits))
    for sentence in (each.message for each in workloads[0].placements if each.is_pending):
        before, found, after = finding.message.partition(sentence.rstrip("."))
        if found:
            is_followed = after.startswith(". ") and not after.startswith(". (")  # by another sentence
            message = before + culprits.cause + (after if is_followed else after.removeprefix("."))
            return advised._replace(message=message, scheduler_message=sentence)
    return advised


def _text(finding: Finding, fixes: list[Fix], capacity: Mapping[Shortage, str], culprits: Culprits) -> str:
    fixes = [fix for fix in fixes if fix.is_for_loss == (finding.rule == _LOSS)]
    if corrections := [fix.text for fix in fixes if fix.is_typo]:
        return "; or ".join(corrections)
    texts = [fix.text for fix in fixes]
    if new_nodes := capacity.get((finding.object, finding.rule)):
        texts[MAX_FIXES - 1 :] = [new_nodes]
    if texts or finding.rule in (_LOSS, "replicas-exceed-domains"):
        return "; or ".join(texts) or finding.fix
    is_full = finding.rule == "preempts" or "Insufficient" in finding.message or "Too many pods" in finding.message
    removal = culprits.removal or "remove other pods"
    if is_full and culprits.local_claim:
        return f"{removal}; a new node does not help, because the volume of {culprits.local_claim} is local"
    return f"{removal}, or add capacity" if is_full else culprits.removal


def _with_tried(workload: WorkloadReport, fixes: list[Fix]) -> WorkloadReport:
    texts = {each.text for each in fixes}
    placements = [
        each._replace(suggestions=[one for one in each.suggestions if one.text in texts]) if each.suggestions else each
        for each in workload.placements
    ]
    return workload._replace(placements=placements)
