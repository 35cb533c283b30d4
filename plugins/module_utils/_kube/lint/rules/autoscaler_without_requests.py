# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler that targets the utilization of a resource which a container does not request.

Source: Kubernetes pkg/controller/podautoscaler/replica_calculator.go calculatePodRequests (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import DEAD
from ...api.objects import mapping, text
from ...api.workloads import WorkloadKey
from ...resources.requests import pod_level_resources, pod_requests
from ...resources.resource_lists import REQUESTS, containers, init_containers, is_sidecar, resources_of
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers, scaled_objects


def check(context: CheckContext) -> Diagnostics:
    # If the manifests contain a workload several times, every copy must have the problem.
    copies: dict[WorkloadKey, list[Workload]] = {}
    for workload in context.workloads:
        copies.setdefault(workload.key, []).append(workload)
    for obj, target in (*((each.obj, each.target) for each in autoscalers(context)), *scaled_objects(context)):
        if target not in copies:
            continue
        for field, resource, container in _utilization_metrics(obj):
            workload = copies[target][-1]
            names = [each.get("name") for copy in copies[target] for _path, each in copy.containers]
            missing = [_without_request(context, copy, resource, container) for copy in copies[target]]
            if container and container not in names:
                message = f"the metric refers to container {container}, which {workload} does not have"
                fix = "correct the container name, unless a webhook injects this container"
                yield Diagnostic(obj, DEAD, field, message, fix, note=True)
            elif all(missing):
                cause = f"missing request for {resource} in container {', '.join(missing[-1])} of {workload}"
                message = f"the autoscaler cannot compute the utilization: {cause}"
                fix = "set the request in every container, or target an averageValue"
                yield Diagnostic(obj, DEAD, field, message, fix, note=not context.knows_limit_ranges(obj.namespace))
            elif not any(
                pod_requests(context.admitted_spec(each), context.gates).get(resource) for each in copies[target]
            ):
                message = f"the autoscaler cannot compute the utilization: {workload} requests 0 {resource}"
                yield Diagnostic(obj, DEAD, field, message, "raise the request, or target an averageValue")


def _utilization_metrics(autoscaler: InputObject) -> Iterator[tuple[str, str, str]]:
    """Yield the field, resource and container (empty for all) of each metric with a utilization target."""
    if autoscaler.kind == "ScaledObject":
        yield from _utilization_triggers(autoscaler)
        return
    if autoscaler.value.get("apiVersion") == "autoscaling/v1":
        yield "spec.targetCPUUtilizationPercentage", "cpu", ""
        return
    if not autoscaler.spec.get("metrics"):
        yield "spec.metrics", "cpu", ""
    for path, metric in indexed(autoscaler.spec, "metrics", "spec"):
        for kind in ("resource", "containerResource"):
            source = mapping(metric.get(kind))
            target = mapping(source.get("target"))
            if target.get("averageUtilization") is not None or source.get("targetAverageUtilization") is not None:
                yield f"{path}.{kind}", text(source.get("name")), text(source.get("container"))


def _utilization_triggers(scaled_object: InputObject) -> Iterator[tuple[str, str, str]]:
    for path, trigger in indexed(scaled_object.spec, "triggers", "spec"):
        settings = mapping(trigger.get("metadata"))
        if trigger.get("type") in ("cpu", "memory") and "Utilization" in (
            trigger.get("metricType"),
            settings.get("type"),
        ):
            yield path, trigger["type"], text(settings.get("containerName"))


def _without_request(context: CheckContext, workload: Workload, resource: str, container: str) -> list[str]:
    spec = context.admitted_spec(workload)
    if not container and resource in pod_level_resources(spec, REQUESTS, context.gates):
        return []
    running = [*containers(spec), *filter(is_sidecar, init_containers(spec))]
    names = [text(each.get("name")) for each in running if resource not in resources_of(each, REQUESTS)]
    return [name for name in names if container in ("", name)]


RULE = Rule("autoscaler-without-requests", scope=RELEASE, check=check)
