# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict the scheduling of all pods in a set of manifests."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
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
from ..scheduling.results.details import NodeDetails, details_by_node, resizing_pods
from ..scheduling.results.explain import Failure, Nomination, reasons_by_node
from ..scheduling.results.scheduler import UNKNOWN_PROFILE, Scheduler, SchedulingResult
from ..scheduling.results.suggestions import Suggestion, suggestions_for
from ..scheduling.scoring import NodeScores, scores_by_node
from ..scheduling.simulation.forecasts import Forecast, scaling_ceiling, victim_fates
from ..scheduling.simulation.release import Release
from ..scheduling.simulation.rollouts import RolloutResult, simulate_rollouts
from ..scheduling.simulation.sequence import Simulation
from ..scheduling.simulation.survival import Survival, simulate_losses
from .qos import decoding_errors

YES, NO, UNKNOWN, WAITING = "yes", "no", "unknown", "waiting"
STORAGE_KINDS = ("CSIDriver", "PersistentVolume", "PersistentVolumeClaim", "StorageClass")
DEVICE_KINDS = ("DeviceClass", "ResourceClaim", "ResourceClaimTemplate")
OTHER_KINDS = ("LimitRange", "Namespace", "PodDisruptionBudget", "PriorityClass", "RuntimeClass", "Service")
MAX_DETAILS = 1_000_000  # nodes times pods; above it, the nodes of a pod that fits are only counted
MAX_PODS = 300_000  # twice what Kubernetes supports in a cluster, so more must be a typo
_INTERNAL_FIELDS = ("document", "follows_pending", "is_running", "pod_info", "preemption", "resizing")

Workload = tuple[Document, PodTemplateRef]


class ScheduleOptions(NamedTuple):
    """The options of schedule_info that select what to predict."""

    sequence: bool = False
    scores: bool = False
    survive: Optional[int] = None
    survive_key: str = HOSTNAME
    rollout: bool = False
    suggests: bool = True  # The trial of a fix needs no further suggestions for the pods of a sequence.


class ScheduleRequest(NamedTuple):
    """Manifests, their target cluster, and the options. `profiles` is None without a scheduler configuration."""

    manifests: Documents
    snapshot: Snapshot
    gates: FeatureGates
    template_paths: TemplatePaths
    namespace: str
    profiles: Optional[Mapping[str, Profile]]
    options: ScheduleOptions = ScheduleOptions()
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
    suggestions: Sequence[Suggestion] = ()
    node: Optional[str] = None  # None unless requested, like `scores`
    scores: Optional[NodeScores] = None
    resizing: Sequence[Pod] = ()  # their pending resize occupies room on the nodes that are too full
    is_running: bool = False  # The result applies only if the release replaces the running pod.
    follows_pending: bool = False  # It is not created, because an earlier pod of its StatefulSet is not ready.

    @property
    def outcome(self) -> str:
        """`schedulable`, but WAITING if the scheduler does not try the pod yet, and YES after a preemption."""
        if self.preemption and self.node:
            return YES
        return WAITING if self.waiting else self.schedulable

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `results`."""
        template = self.template
        fields = {name: value for name, value in self._asdict().items() if name not in _INTERNAL_FIELDS}
        return {
            "kind": template.kind,
            "api_version": template.api_version,
            "namespace": template.namespace,
            "name": template.name,
            **{name: value for name, value in fields.items() if value is not None},
            **({"victims": list(map(str, self.preemption.victims))} if self.preemption else {}),
            "template": template.path,
            "details": {node: {"plugin": plugin, "lacks": lacks} for node, (plugin, lacks) in self.details.items()},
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
    forecasts: Mapping[WorkloadKey, Forecast] = {}  # only of a release, like `neighbors`
    neighbors: Optional[Mapping[str, Sequence[Pod]]] = None  # the other pods of each node, if they are known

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
    sequence, with_scores, survive, survive_key, rollout, suggests = request.options
    workloads, unreadable = _workloads(request)
    templates = [template for _document, template in workloads]
    if sequence or rollout or survive is not None:
        _check_pod_count(workloads)
    scheduler = _scheduler(request)
    survival = [] if survive is None else simulate_losses(scheduler, templates, survive, survive_key)
    rollouts = list(simulate_rollouts(scheduler, templates)) if rollout else []
    if sequence:
        simulation = Simulation(scheduler, with_scores)
        results = ((index, each) for index, ref in enumerate(templates) for each in simulation.schedule_workload(ref))
        placements = _explain_sequence(scheduler, workloads, results, with_scores, suggests)
    else:
        placements = list(predict_each(scheduler, workloads, with_scores))
    return ScheduleReport(placements, survival, rollouts, request.manifests.skipped, unreadable)


def release_report(request: ScheduleRequest) -> ScheduleReport:
    """Like `schedule_report`, but the manifests update the workloads whose pods are in `Snapshot.replaced`.

    The rollouts of these workloads are always simulated; the option `rollout` adds those of the new ones.
    """
    sequence, with_scores, survive, survive_key, rollout, suggests = request.options
    updates, workloads, unreadable = _scaled_workloads(request)
    templates = [template for _document, template in workloads]
    simulates = sequence or rollout or request.snapshot.replaced
    if simulates or survive is not None:
        _check_pod_count(workloads)
    scheduler, rollouts = _scheduler(request), []
    survival = [] if survive is None else simulate_losses(scheduler, templates, survive, survive_key)
    placements = [] if sequence else list(predict_each(scheduler, workloads, with_scores))
    if simulates:
        release = Release(scheduler, templates, updates)
        settled = _explain_sequence(scheduler, workloads, release.schedule(with_scores), with_scores, suggests)
        if sequence:
            placements = [each._replace(node=each.preemption.node) if each.preemption else each for each in settled]
        staying = {each.key for each in templates if release.stays_on_cordoned_node(each) or updates.holds_pods(each)}
        placements = [each._replace(is_running=True) if each.template.key in staying else each for each in placements]
        rollouts = list(release.rollouts(of_new_workloads=rollout))
    forecasts, neighbors = _forecasts(scheduler, updates, placements, rollouts), None
    if request.snapshot.is_complete("Pod"):
        by_node = zip(scheduler.cluster.names, scheduler.cluster.pods.by_node)
        neighbors = {node: [pod for pod in pods if pod.node_name] for node, pods in by_node}
    return ScheduleReport(placements, survival, rollouts, request.manifests.skipped, unreadable, forecasts, neighbors)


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
    scheduler: Scheduler, updates: Updates, placements: Sequence[Placement], rollouts: Sequence[RolloutResult]
) -> dict[WorkloadKey, Forecast]:
    """The settled cluster keeps a running workload on its old nodes. Its rollout shows where new pods go."""
    by_workload: dict[WorkloadKey, dict[str, Placement]] = {}
    for placement in placements:
        by_workload.setdefault(placement.template.key, {})[placement.pod] = placement
    rollout_of = {rollout.template.key: rollout for rollout in rollouts}
    victims = {key: list(rollout.victims) for key, rollout in rollout_of.items()}
    for key, by_pod in by_workload.items():
        preemptions = [placement.preemption for placement in by_pod.values() if placement.preemption and placement.node]
        victims[key] = [pod for preemption in preemptions for pod in preemption.victims] or victims.get(key, [])
    all_victims = {str(pod): pod for pods in victims.values() for pod in pods}
    fates = victim_fates(scheduler, all_victims.values()) if all_victims else {}
    forecasts = {}
    for key, by_pod in by_workload.items():
        first = next(iter(by_pod.values()))
        template, rollout = first.template, rollout_of.get(key)
        nodes: Sequence[str] = [placement.node for placement in by_pod.values() if placement.node]
        has_profile = scheduler.new_cycle(first.pod_info).profile is not UNKNOWN_PROFILE
        ceiling = None
        if has_profile and updates.maximum(template) > len(nodes) == template.replicas:
            ceiling = scaling_ceiling(scheduler, template, updates.maximum(template))
        if rollout and rollout.finishes and len(rollout.nodes) == len(nodes) and updates.changes_pods(template):
            nodes = rollout.nodes
        own_fates = {str(pod): fates[str(pod)] for pod in victims[key]}
        forecasts[key] = Forecast(
            nodes if has_profile and template.replicas != 0 else (), ceiling, own_fates, has_profile
        )
    return forecasts


def _scheduler(request: ScheduleRequest) -> Scheduler:
    values = filter(affects_scheduling, (document.value for document in request.manifests.documents))
    objects = [in_namespace(value, request.namespace) for value in values]
    return Scheduler(request.snapshot, objects, request.gates, request.profiles)


def predict_each(scheduler: Scheduler, workloads: list[Workload], with_scores: bool = False) -> Iterator[Placement]:
    """Yield the prediction for each distinct pod, as if it were the only new one."""
    for document, template in workloads:
        for result in scheduler.predict(template):
            placement = _placement(scheduler, (document, template), result, detailed=True)
            yield placement._replace(
                suggestions=suggestions_for(result.cycle, result.replica.daemon_node) if placement.message else (),
                scores=scores_by_node(result.cycle, list(node_numbers(result.fit.feasible))) if with_scores else None,
            )


def _explain_sequence(
    scheduler: Scheduler,
    workloads: list[Workload],
    results: Iterator[tuple[int, SchedulingResult]],
    with_scores: bool,
    suggests: bool,
) -> list[Placement]:
    """Explain each result, given with the index of its workload, before the next pod changes the cluster."""
    names = scheduler.cluster.names
    pod_count = sum(len(names) if ref.replicas is None else max(ref.replicas, 1) for _document, ref in workloads)
    suggestions: dict[PodInfo, list[Suggestion]] = {}
    by_workload: list[list[Placement]] = [[] for _workload in workloads]
    for index, result in results:
        detailed = pod_count * len(names) <= MAX_DETAILS or not result.fit.feasible
        placement, pod_info = _placement(scheduler, workloads[index], result, detailed), result.cycle.pod_info
        if suggests and placement.message and pod_info not in suggestions:
            suggestions[pod_info] = suggestions_for(result.cycle, result.replica.daemon_node)
        placement = placement._replace(
            suggestions=suggestions.get(pod_info, ()) if placement.message else (),
            node="" if result.number is None else names[result.number],
            scores=(result.scores or {}) if with_scores else None,
        )
        if result.blocked:
            placement = placement._replace(message="", waiting=result.blocked, follows_pending=True)
        by_workload[index].append(placement)
    return [placement for placements in by_workload for placement in placements]


def _placement(scheduler: Scheduler, workload: Workload, result: SchedulingResult, detailed: bool) -> Placement:
    replica, cycle, fit = result.replica, result.cycle, result.fit
    waiting, failure = scheduler.waiting_reason(cycle), Failure()
    missing = [*fit.missing, *replica.missing]
    if waiting:
        schedulable = NO
    elif cycle.profile is UNKNOWN_PROFILE:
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
