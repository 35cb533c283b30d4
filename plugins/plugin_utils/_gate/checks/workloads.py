# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict QoS, priority and scheduling, and collect them in one `WorkloadReport` per pod template."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from functools import cache

from ....module_utils._input.schedule_options import schedule_request
from ....module_utils._kube.api.documents import Document, Documents
from ....module_utils._kube.api.exports import without_past_and_derived
from ....module_utils._kube.api.objects import HOSTNAME, Object, int_or_default, text
from ....module_utils._kube.api.workloads import WORKLOADS, pod_templates
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.qos import decoding_errors, limit_ranges_by_namespace, pod_qos, with_injected
from ....module_utils._kube.results.schedule import ScheduleReport, release_report
from ....module_utils._kube.results.workload import WorkloadReport, as_admitted
from ....module_utils._kube.scheduling.cluster.injection import Injection
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ....module_utils._kube.scheduling.results.admission import Admission
from ....module_utils._kube.scheduling.simulation.forecasts import Forecast
from ....module_utils._kube.scheduling.simulation.survival import Survival
from ..request.request import Request
from .other_workloads import rejected_workloads, stranded_workload_findings
from .pod_answers import with_written_paths
from .validation import Validation


def with_workloads(
    result: GateResult, request: Request, documents: list[Document], validation: Validation
) -> GateResult:
    """Add the predictions to a result with validated objects. `documents` are the manifests to take into account."""
    _loaded, gates, paths, namespace = request.manifests
    unreadable, schemas = list(result.unreadable), validation.schemas
    cluster_ranges = [Document(each, "the cluster", 1, None) for each in request.snapshot.of("LimitRange")]
    ranges = limit_ranges_by_namespace(cluster_ranges + documents, namespace, unreadable)
    priority_of = _priority_lookup(request, documents)

    schedule = _schedule(request, without_past_and_derived(documents))
    survival = [*schedule.survival, *schedule.node_losses]
    simulated, failed_losses = Counter(len(loss.lost_nodes) for loss in survival), _failed_losses(survival)
    by_document = defaultdict(list)
    for placement in schedule.placements:
        by_document[id(placement.document)].append(placement)

    workloads, injection = [], Injection(request.snapshot)
    for owner in result.objects:
        templates = pod_templates(owner.document.value, paths, namespace)
        decodable = not any(decoding_errors(template, schemas) for template in templates)
        for template in templates:
            limit_ranges = ranges.get(template.namespace, ())
            qos = validation.qos_of(owner, template, limit_ranges) if decodable else None
            answer = request.pod_answers.get(template.key) if decodable and template.kind in WORKLOADS else None
            pod = as_admitted(template, answer)
            if qos and answer and answer.is_admitted:
                if answer.changes:
                    qos = with_written_paths(qos, pod_qos(owner.subject, pod, gates, request.node, limit_ranges))
            elif qos and template.key in request.snapshot.replaced:
                spec = injection.spec_of(template)
                if not schemas.of(spec, "PodSpec")[0]:
                    running = pod_qos(owner.subject, template._replace(spec=spec), gates, request.node, limit_ranges)
                    qos = with_injected(qos, running)
            workload = WorkloadReport(
                subject=owner.subject,
                template=template,
                errors=owner.errors,
                qos=qos,
                priority=priority_of(pod.spec),
                placements=[each for each in by_document[id(owner.document)] if each.template.path == template.path],
                simulated_losses=simulated,
                failed_losses=failed_losses.get(id(template.owner), ()),
                forecast=schedule.forecasts.get((template.key, template.path), Forecast()),
                neighbors=schedule.neighbors,
                answer=answer,
            )
            workloads.append(workload)
    result = result._replace(workloads=workloads, unreadable=unreadable)
    findings = list(stranded_workload_findings(schedule.survival, has_manifests=bool(result.documents)))
    return result._replace(survival=survival, rollouts=schedule.rollouts, findings=findings)


def _schedule(request: Request, documents: list[Document]) -> ScheduleReport:
    """Run the scheduler, and also simulate the node losses that the policy needs."""
    has_work = documents or request.options.schedule.survive is not None or request.policy.node_losses
    if request.cluster is None or (request.options.drain and not has_work):  # The drains load the cluster themselves.
        return ScheduleReport([], [], [], {}, [])
    manifests, options = request.manifests._replace(documents=Documents(documents, [], {})), request.options.schedule
    removed = request.options.drain if request.options.drain_remove else []
    counts = sorted(
        count for count in request.policy.node_losses if count < len(request.snapshot.of("Node")) - len(removed)
    )
    counts = [count for count in counts if (count, HOSTNAME) != (options.survive, options.survive_key)]
    options = options._replace(node_losses=counts, removed=removed)
    release = schedule_request(manifests, request.cluster, options, request.options.apply_method)
    if counts or options.survive is not None:
        return release_report(release, rejected_workloads(request))
    report = release_report(release)  # Few releases preempt, so admission is asked only about their victims.
    namespaces = {victim.partition("/")[0] for forecast in report.forecasts.values() for victim in forecast.victims}
    rejected = rejected_workloads(request, namespaces) if namespaces else {}
    return release_report(release, rejected) if rejected else report


def _failed_losses(survival: Iterable[Survival]) -> dict[int, list[Survival]]:
    """Return the losses that leave pods without a node, split by the identity of the pods' manifest."""
    by_owner = defaultdict(list)
    for loss in survival:
        unplaced = defaultdict(list)
        for pod in loss.unplaced:
            if pod.template:
                unplaced[id(pod.template.owner)].append(pod)
        for owner, pods in unplaced.items():
            by_owner[owner].append(loss._replace(unplaced=pods))
    return by_owner


def _priority_lookup(request: Request, documents: Iterable[Document]) -> Callable[[Object], int]:
    """Return a function from a pod spec to its priority after admission, which is 0 for an unknown class."""
    classes = [each.value for each in documents if each.value["kind"] == "PriorityClass"]
    admission = Admission(Snapshot(request.snapshot.of("PriorityClass") + classes), request.manifests.gates)

    @cache
    def class_priority(name: str) -> int:
        return int_or_default(admission.admit({"priorityClassName": name}, "")[0].get("priority"))

    return lambda spec: int_or_default(spec.get("priority"), class_priority(text(spec.get("priorityClassName"))))
