# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict the scheduling of all pods in a set of manifests."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple, Optional

from ..._base.errors import InputError, Problem
from ..api.apply_methods import ApplyMethod
from ..api.documents import Document, Documents
from ..api.objects import HOSTNAME
from ..api.versions import FeatureGates
from ..api.workloads import PodTemplateRef, TemplatePaths, WorkloadKey, is_workload, pod_templates
from ..scheduling.cluster.node_set import node_count, node_names, node_numbers
from ..scheduling.cluster.pod import Pod, PodInfo
from ..scheduling.cluster.snapshot import Snapshot, in_namespace
from ..scheduling.cluster.updates import Updates
from ..scheduling.framework import Profile
from ..scheduling.plans.causes import cause_after_loss
from ..scheduling.plans.headroom import Headroom
from ..scheduling.results.any_scheduler import Pods, may_fit
from ..scheduling.results.details import NodeDetails, details_by_node, resizing_pods
from ..scheduling.results.explain import Failure, Nomination, reasons_by_node
from ..scheduling.results.scheduler import UNKNOWN_PROFILE, Scheduler, SchedulingResult
from ..scheduling.results.suggestions import Suggestion, suggestions_for
from ..scheduling.scoring import NodeScores, scores_by_node
from ..scheduling.simulation.forecasts import Forecast, scaling_ceiling
from ..scheduling.simulation.release import Release, Results
from ..scheduling.simulation.rollouts import RolloutResult, simulate_rollouts
from ..scheduling.simulation.sequence import Simulation
from ..scheduling.simulation.successors import Owner, Owners
from ..scheduling.simulation.survival import Survival, silent, simulate_losses
from .qos import decoding_errors

YES, NO, UNKNOWN, WAITING = "yes", "no", "unknown", "waiting"
STORAGE_KINDS = ("CSIDriver", "PersistentVolume", "PersistentVolumeClaim", "StorageClass")
DEVICE_KINDS = ("DeviceClass", "ResourceClaim", "ResourceClaimTemplate")
OTHER_KINDS = ("LimitRange", "Namespace", "PodDisruptionBudget", "PriorityClass", "RuntimeClass", "Service")
MAX_LISTED = 20_000  # nodes times pods; above it, a result only counts the nodes of most pods that fit
MAX_DRAWN = 1_000_000  # the same for the HTML report, which packs them
MAX_PODS = 300_000  # twice what Kubernetes supports in a cluster, so more must be a typo
_INTERNAL_FIELDS = ("document", "follows_pending", "is_running", "pod_info", "preemption", "resizing")

Workload = tuple[Document, PodTemplateRef]
TemplateKey = tuple[WorkloadKey, str]  # with the path


class ScheduleOptions(NamedTuple):
    """The options of schedule_info that select what to predict."""

    sequence: bool = False
    scores: bool = False
    survive: Optional[int] = None
    survive_key: str = HOSTNAME
    rollout: bool = False
    suggests: bool = True  # The trial of a fix needs no further suggestions for the pods of a sequence.
    node_losses: Sequence[int] = ()  # further numbers of lost nodes, for a policy
    removed: Sequence[str] = ()  # the nodes that are deleted before any loss
    max_explained: int = MAX_LISTED  # A higher one fills more placements, but adds nothing to `as_dict`.
    progress: Callable[[str], None] = silent  # gets a short text before each step of a long computation


_DEFAULT_OPTIONS = ScheduleOptions()


class ScheduleRequest(NamedTuple):
    """Manifests, their target cluster, and the options. `profiles` is None without a scheduler configuration."""

    manifests: Documents
    snapshot: Snapshot
    gates: FeatureGates
    template_paths: TemplatePaths
    namespace: str
    profiles: Optional[Mapping[str, Profile]]
    options: ScheduleOptions = _DEFAULT_OPTIONS
    apply_method: Optional[ApplyMethod] = None  # of a release, if the caller knows it


class Placement(NamedTuple):
    """The prediction for one pod. The module schedule_info documents the fields."""

    document: Document
    template: PodTemplateRef
    pod: str
    pod_info: PodInfo  # after admission
    replica: int
    schedulable: str
    feasible: list[str]
    feasible_count: int
    reasons: dict[str, list[str]]
    details: dict[str, NodeDetails]
    message: str
    preemption: Optional[Nomination]  # set if the pod fits only by preempting others
    waiting: str
    missing: list[str]
    nodes_listed: bool = True
    suggestions: Sequence[Suggestion] = ()
    node: Optional[str] = None  # None unless requested, like `scores`
    scores: Optional[NodeScores] = None
    resizing: Sequence[Pod] = ()  # their pending resize occupies room on the nodes that are too full
    is_running: bool = False  # The result applies only once the running pod is deleted.
    follows_pending: bool = False  # It is not created, because an earlier pod of its StatefulSet is not ready.

    @property
    def outcome(self) -> str:
        """`schedulable`, but WAITING if the scheduler does not try the pod yet, and YES after a preemption."""
        if self.preemption and self.node:
            return YES
        return WAITING if self.waiting else self.schedulable

    @property
    def is_pending(self) -> bool:
        """Whether the scheduler finds no node, even by preemption."""
        return bool(self.message) and not self.preemption

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `results`."""
        template = self.template
        shown = self if self.nodes_listed else self._replace(feasible=[], reasons={}, details={})
        fields = {name: value for name, value in shown._asdict().items() if name not in _INTERNAL_FIELDS}
        return {
            "kind": template.kind,
            "api_version": template.api_version,
            "namespace": template.namespace,
            "name": template.name,
            **{name: value for name, value in fields.items() if value is not None},
            **({"victims": list(map(str, self.preemption.victims))} if self.preemption else {}),
            "template": template.path,
            "details": {node: {"plugin": plugin, "lacks": lacks} for node, (plugin, lacks) in shown.details.items()},
            "suggestions": [suggestion.as_dict(template.spec_path) for suggestion in self.suggestions],
            "source": self.document.source,
        }


class ScheduleReport(NamedTuple):
    """All predictions for a request."""

    placements: list[Placement]
    survival: list[Survival]
    rollouts: list[RolloutResult]
    skipped_kinds: dict[str, int]
    unreadable: list[dict[str, Any]]
    forecasts: Mapping[TemplateKey, Forecast] = {}  # only of a release, like `neighbors`
    neighbors: Optional[Mapping[str, Sequence[Pod]]] = None  # the other pods of each node, if they are known
    node_losses: Sequence[Survival] = ()  # for the option of that name

    def as_dict(self) -> dict[str, Any]:
        """Return the result of schedule_info."""
        return {
            "results": [placement.as_dict() for placement in self.placements],
            "summary": count_outcomes(self.placements),
            "survival": [loss.as_dict() for loss in self.survival],
            "rollouts": [rollout.as_dict() for rollout in self.rollouts],
            "skipped_kinds": self.skipped_kinds,
            "unreadable": self.unreadable,
            "failed": bool(self.unreadable),
        }


def count_outcomes(placements: Iterable[Placement]) -> dict[str, int]:
    """Return the number of pods for each outcome."""
    return {YES: 0, NO: 0, UNKNOWN: 0, WAITING: 0, **Counter(placement.outcome for placement in placements)}


def affects_scheduling(document: Mapping[str, Any]) -> bool:
    """Return whether an object affects scheduling, although it creates no pods."""
    return document.get("kind") in (*STORAGE_KINDS, *DEVICE_KINDS, *OTHER_KINDS)


def schedule_report(request: ScheduleRequest) -> ScheduleReport:
    """Return all predictions. Raise InputError if the snapshot is unusable or there is too much to simulate."""
    options = request.options
    workloads, unreadable = _workloads(request)
    templates = [template for _document, template in workloads]
    if options.sequence or options.rollout or options.survive is not None:
        _check_pod_count(workloads)
    scheduler, survival = _scheduler(request), []
    if options.survive is not None:
        with scheduler.cluster.dry_run():
            owners, simulation = Owners(scheduler.cluster), Simulation(scheduler)
            for template in templates:
                pods = (result.replica.pod for result in simulation.schedule_workload(template))
                owners.of_manifests.update(dict.fromkeys(pods, Owner(template)))
            survival = simulate_losses(scheduler, owners, options.survive, options.survive_key)
    rollouts = list(simulate_rollouts(scheduler, templates)) if options.rollout else []
    if options.sequence:
        simulation = Simulation(scheduler, options.scores)
        results = ((index, each) for index, ref in enumerate(templates) for each in simulation.schedule_workload(ref))
        placements = _explain_sequence(scheduler, workloads, results, options)
    else:
        placements = predict_each(scheduler, workloads, options)
    return ScheduleReport(placements, survival, rollouts, request.manifests.skipped, unreadable)


def release_report(request: ScheduleRequest, rejected: Optional[Mapping[WorkloadKey, str]] = None) -> ScheduleReport:
    """Like `schedule_report`, but the manifests update the workloads whose pods are in `Snapshot.replaced`.

    The rollouts of these workloads are always simulated; the option `rollout` adds those of the new ones.
    Admission has `rejected` the next pods of some workloads. That holds for a preempted pod outside the release, and
    for each lost one, unless the release changes it.
    """
    options = request.options
    updates, workloads, unreadable = _scaled_workloads(request)
    has_losses = options.survive is not None or options.node_losses
    has_gangs = any(template.is_gang for _document, template in workloads)
    simulates = options.sequence or options.rollout or request.snapshot.replaced or has_losses or has_gangs
    if simulates:
        _check_pod_count(workloads)
    scheduler = _scheduler(request)
    release = Release(scheduler, [template for _document, template in workloads], updates)
    keys = {template.key for _document, template in workloads}
    release.owners.rejected = {key: message for key, message in (rejected or {}).items() if key not in keys}
    report = ScheduleReport([], [], [], request.manifests.skipped, unreadable)
    placements = [] if options.sequence else _explain_each(scheduler, workloads, release.predict(), options)
    settled: list[Placement] = []
    if simulates:
        results = release.schedule(options.scores)
        settled = _explain_sequence(scheduler, workloads, results, options)
        settled = [each._replace(node=each.preemption.node) if each.preemption else each for each in settled]
        report.rollouts.extend(release.rollouts(of_new_workloads=options.rollout))
    placements = settled if options.sequence else placements
    held = {template.key for _document, template in workloads if release.is_held_back(template)}
    report.placements.extend(
        each._replace(is_running=True) if each.template.key in held else each for each in placements
    )
    if request.snapshot.is_complete("Pod"):
        by_node, own = zip(scheduler.cluster.names, scheduler.cluster.pods.by_node), release.owners.of_manifests
        report = report._replace(neighbors={node: [pod for pod in pods if pod not in own] for node, pods in by_node})
    forecasts = _forecasts(
        scheduler, updates, release, report._replace(placements=settled or placements), options.sequence
    )
    changed = {key for (key, _path), forecast in forecasts.items() if forecast.rolls_out}
    release.owners.rejected = {key: message for key, message in (rejected or {}).items() if key not in changed}
    losses = partial(simulate_losses, scheduler, release.owners, removed=options.removed, progress=options.progress)
    if options.suggests:
        losses = partial(losses, explain=cause_after_loss)
    if not workloads:
        losses = partial(losses, bound=Headroom(scheduler, release.owners).risk)
    if options.survive is not None:
        report.survival.extend(losses(options.survive, options.survive_key))
    node_losses = [loss for count in options.node_losses for loss in losses(count, HOSTNAME)]
    return report._replace(forecasts=forecasts, node_losses=node_losses)


def pending_pods(request: ScheduleRequest) -> Iterator[tuple[Scheduler, PodTemplateRef, SchedulingResult]]:
    """Apply a release, and yield each pod that gets no node, while the cluster is as that pod finds it."""
    updates, workloads, _unreadable = _scaled_workloads(request)
    _check_pod_count(workloads)
    scheduler, templates = _scheduler(request), [template for _document, template in workloads]
    for index, result in Release(scheduler, templates, updates).schedule(with_scores=False):
        if result.number is None and not (result.blocked or scheduler.waiting_reason(result.cycle)):
            yield scheduler, templates[index], result


def _scaled_workloads(request: ScheduleRequest) -> tuple[Updates, list[Workload], list[dict[str, Any]]]:
    manifests = (document.value for document in request.manifests.documents)
    updates = Updates(request.snapshot, manifests, request.namespace, request.apply_method)
    workloads, unreadable = _workloads(request)
    return updates, [(document, updates.scaled(template)) for document, template in workloads], unreadable


def _forecasts(
    scheduler: Scheduler, updates: Updates, release: Release, report: ScheduleReport, sequence: bool
) -> dict[TemplateKey, Forecast]:
    """Without `sequence`, only the workloads that stay as they are have nodes."""
    by_workload: dict[TemplateKey, dict[str, Placement]] = {}
    for placement in report.placements:
        by_workload.setdefault((placement.template.key, placement.template.path), {})[placement.pod] = placement
    forecasts, fates = {}, {rollout.template.key: rollout.fates for rollout in report.rollouts}
    for (key, path), by_pod in by_workload.items():
        first, outcome = next(iter(by_pod.values())), release.outcomes.get(key)
        template, nodes = first.template, [placement.node for placement in by_pod.values() if placement.node]
        has_profile = scheduler.new_cycle(first.pod_info).profile is not UNKNOWN_PROFILE
        ceiling = None
        if sequence and has_profile and updates.maximum(template) > len(nodes) == template.replicas:
            ceiling = scaling_ceiling(scheduler, template, updates.maximum(template))
        is_known = sequence or updates.current_pods(template).issuperset(by_pod)
        forecasts[key, path] = Forecast(
            nodes if is_known and has_profile and template.replicas != 0 else (),
            ceiling,
            {**fates.get(key, {}), **(outcome.fates if outcome else {})},
            has_profile,
            rolls_out=updates.changes_pods(template),
            all_run=bool(outcome and outcome.finishes and updates.old_pods(template)),
            start=release.starts.get(key) if template.is_gang and template.replicas else None,
            rejection=release.rejections.get(key, ""),
            losses=release.losses.get((key, path), {}),
            separations=release.separations.get(key, ()),
            unreachable=release.unreachable.get(key, ()),
        )
    return forecasts


def _scheduler(request: ScheduleRequest) -> Scheduler:
    values = [document.value for document in request.manifests.documents]
    values = [value for value in values if affects_scheduling(value) or value.get("kind") == "ResourceQuota"]
    objects = [in_namespace(value, request.namespace) for value in values]
    return Scheduler(request.snapshot, objects, request.gates, request.profiles)


def predict_each(
    scheduler: Scheduler, workloads: list[Workload], options: ScheduleOptions = _DEFAULT_OPTIONS
) -> list[Placement]:
    """Return the prediction for each distinct pod, as if it were the only new one."""
    results = ((index, each) for index, (_document, ref) in enumerate(workloads) for each in scheduler.predict(ref))
    return _explain_each(scheduler, workloads, results, options)


def _explain_each(
    scheduler: Scheduler, workloads: list[Workload], results: Results, options: ScheduleOptions
) -> list[Placement]:
    pod_count = sum(len(scheduler.cluster.names) if ref.replicas is None else 1 for _document, ref in workloads)
    placements = {}
    for index, result, placement in _placements(scheduler, workloads, results, pod_count, options.max_explained):
        placements[index, placement.replica] = placement._replace(
            suggestions=suggestions_for(result.cycle, result.replica.daemon_node) if placement.message else (),
            scores=scores_by_node(result.cycle, list(node_numbers(result.fit.feasible))) if options.scores else None,
        )
    return [placements[key] for key in sorted(placements)]


def _explain_sequence(
    scheduler: Scheduler, workloads: list[Workload], results: Results, options: ScheduleOptions
) -> list[Placement]:
    """Explain each result before the next pod changes the cluster."""
    names = scheduler.cluster.names
    pod_count = sum(len(names) if ref.replicas is None else max(ref.replicas, 1) for _document, ref in workloads)
    suggestions: dict[PodInfo, list[Suggestion]] = {}
    placements = {}
    for index, result, plain in _placements(scheduler, workloads, results, pod_count, options.max_explained):
        pod_info = result.cycle.pod_info
        if options.suggests and plain.message and pod_info not in suggestions:
            suggestions[pod_info] = suggestions_for(result.cycle, result.replica.daemon_node)
        placement = plain._replace(
            suggestions=suggestions.get(pod_info, ()) if plain.message else (),
            node="" if result.number is None else names[result.number],
            scores=(result.scores or {}) if options.scores else None,
        )
        if result.blocked:
            placement = placement._replace(message="", waiting=result.blocked, follows_pending=True)
        placements[index, placement.replica] = placement
    return [placements[key] for key in sorted(placements)]


def _placements(
    scheduler: Scheduler, workloads: list[Workload], results: Results, pod_count: int, max_explained: int
) -> Iterator[tuple[int, SchedulingResult, Placement]]:
    """Above a limit, only the pods that do not fit and the first replicas of the first workloads have their nodes."""
    nodes = len(scheduler.cluster.names)

    def has_nodes(index: int, result: SchedulingResult, limit: int) -> bool:
        if pod_count * nodes <= limit or not result.fit.feasible:
            return True
        return result.replica.number == 0 and (index + 1) * nodes <= limit

    for index, result in results:
        detailed, listed = has_nodes(index, result, max_explained), has_nodes(index, result, MAX_LISTED)
        yield index, result, _placement(scheduler, workloads[index], result, detailed, listed)


def _placement(
    scheduler: Scheduler, workload: Workload, result: SchedulingResult, detailed: bool, listed: bool
) -> Placement:
    replica, cycle, fit = result.replica, result.cycle, result.fit
    waiting, failure = scheduler.waiting_reason(cycle), Failure()
    missing = [*fit.missing, *replica.missing]
    may_get_node = cycle.profile is UNKNOWN_PROFILE and bool(fit.feasible or fit.unknown or may_fit([Pods(cycle)]))
    if not (may_get_node or cycle.pod_info.scheduling_gates):  # Then it does not matter who schedules the pod.
        waiting = ""
    if waiting:
        schedulable = NO
    elif may_get_node:
        schedulable = UNKNOWN
        missing.append(f"the profile of the scheduler {cycle.pod_info.scheduler_name}")
    elif fit.feasible or fit.unknown:
        schedulable = YES if fit.feasible else UNKNOWN
    else:
        schedulable, failure = NO, scheduler.failure(result)
    return Placement(
        *workload,
        pod=replica.pod.name,
        pod_info=replica.pod.pod_info,
        replica=replica.number,
        schedulable=schedulable,
        feasible=sorted(node_names(fit.feasible, scheduler.cluster.names)) if detailed else [],
        feasible_count=node_count(fit.feasible),
        reasons=reasons_by_node(cycle, fit) if detailed else {},
        details=details_by_node(cycle, fit) if detailed else {},
        message=failure.message,
        preemption=failure.preemption,
        waiting=waiting,
        missing=missing,
        nodes_listed=listed,
        resizing=resizing_pods(cycle, fit) if failure.message else (),
    )


def _workloads(request: ScheduleRequest) -> tuple[list[Workload], list[dict[str, Any]]]:
    """Return the pod templates, and the unreadable documents, including those with fields of the wrong type."""
    workloads, unreadable = [], list(request.manifests.unreadable)
    for document in request.manifests.documents:
        if is_workload(document.value, request.template_paths):
            templates = pod_templates(document.value, request.template_paths, request.namespace)
            errors = [error for template in templates for error in decoding_errors(template)]
            if errors:
                unreadable.append({**document.source, "message": "; ".join(errors)})
            else:
                workloads += [(document, template) for template in templates]
    return workloads, unreadable


def _check_pod_count(workloads: list[Workload]) -> None:
    if sum(template.replicas or 1 for _document, template in workloads) > MAX_PODS:
        document, largest = max(workloads, key=lambda workload: workload[1].replicas or 1)
        place = f"{document.source['file']}: {largest.kind} {largest.namespace}/{largest.name}"
        raise InputError([Problem(place, f"{largest.replicas} pods", f"at most {MAX_PODS} in all manifests")])
