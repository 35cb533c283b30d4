# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A limit or an autoscaling target that is never reached, because a lower limit applies first."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import DEAD, STYLE
from ...api.objects import int_or_default, mapping, text
from ...api.quantity import QuantityError, parse_quantity
from ...resources.requests import pod_level_resources, pod_limits
from ...resources.resource_lists import (
    LIMITS,
    REQUESTS,
    containers,
    init_containers,
    is_sidecar,
    millis,
    resources_of,
)
from ...scheduling.cluster.node import parse_amounts
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads_with("volumes"):
        yield from _volumes(context, workload)
    for autoscaler in autoscalers(context):
        if target := context.by_key.get(autoscaler.target):
            yield from _utilization(autoscaler.obj, context.admitted_spec(target))
    yield from _beyond_nodes(context)


def _volumes(context: CheckContext, workload: Workload) -> Diagnostics:
    """An emptyDir counts toward the pod's limits (Kubernetes pkg/volume/emptydir, pkg/kubelet/eviction, 1.37)."""
    for path, volume in workload.indexed("volumes"):
        source = mapping(volume.get("emptyDir"))
        resource = {"": "ephemeral-storage", "Memory": "memory"}.get(text(source.get("medium")))
        if not (resource and source.get("sizeLimit")):
            continue
        spec, size = context.admitted_spec(workload), parse_quantity(source["sizeLimit"])
        limit = pod_limits(spec, context.gates).get(resource)
        # One container without a limit lifts the pod's memory limit, but not its storage limit.
        is_lifted = resource == "memory" and any(
            resource not in resources_of(each, LIMITS) for each in containers(spec)
        )
        if limit and limit < size and (not is_lifted or resource in pod_level_resources(spec, LIMITS, context.gates)):
            message = f"the volume never holds {size}: the pod is killed at its {resource} limit of {limit}"
            fix = f"raise the {resource} limit, or lower sizeLimit"
            yield Diagnostic(workload, DEAD, f"{path}.emptyDir.sizeLimit", message, fix)


def _utilization(autoscaler: InputObject, spec: Object) -> Diagnostics:
    """The utilization is the usage in percent of the requests (Kubernetes pkg/controller/podautoscaler, 1.37)."""
    running = [*containers(spec), *filter(is_sidecar, init_containers(spec))]
    for field, resource, container, target in _targets(autoscaler):
        measured = [each for each in running if container in ("", each.get("name"))]
        limits = [millis(resources_of(each, LIMITS)).get(resource, 0) for each in measured]
        requested = sum(millis(resources_of(each, REQUESTS)).get(resource, 0) for each in measured)
        if not (limits and all(limits)) or spec.get("resources"):
            continue
        fix = f"lower the target, or raise the {resource} limit"
        if 0 < 100 * sum(limits) <= requested * (percent := int_or_default(target.get("averageUtilization"))):
            most = f"{100 * sum(limits) // requested}% of the request"
            message = f"the target of {percent}% never adds a pod: the {resource} limit is {most}"
            yield Diagnostic(autoscaler, DEAD, field, message, fix)
        elif _millis(value := target.get("averageValue")) >= sum(limits) > 0:
            message = f"the target of {value} never adds a pod: the {resource} limit is not above it"
            yield Diagnostic(autoscaler, DEAD, field, message, fix)


def _targets(autoscaler: InputObject) -> Iterator[tuple[str, str, str, Object]]:
    """Yield the field, resource, container (empty for all) and target of each resource metric."""
    if percent := autoscaler.spec.get("targetCPUUtilizationPercentage"):
        yield "spec.targetCPUUtilizationPercentage", "cpu", "", {"averageUtilization": percent}
    for path, metric in indexed(autoscaler.spec, "metrics", "spec"):
        for kind in ("resource", "containerResource"):
            if source := mapping(metric.get(kind)):
                target = mapping(source.get("target"))
                yield f"{path}.{kind}.target", text(source.get("name")), text(source.get("container")), target


def _millis(value: object) -> int:
    try:
        return parse_quantity(value).milli_value()
    except QuantityError:  # Validation reports it.
        return 0


def _beyond_nodes(context: CheckContext) -> Diagnostics:
    """A request that exceeds every node is left to the scheduler. An excessive CPU limit does no harm."""
    nodes = context.cluster.nodes if context.cluster else ()
    for resource, certainty in (("cpu", STYLE), ("ephemeral-storage", DEAD), ("memory", DEAD)):
        largest = max((node.allocatable.get(resource, 0) for node in nodes), default=0)
        if not largest:
            continue
        for workload in context.workloads:
            for path, container in workload.containers:
                limits = resources_of(container, LIMITS)
                limit = parse_amounts(limits).get(resource, 0)
                if limit > largest >= parse_amounts(resources_of(container, REQUESTS)).get(resource, limit):
                    message = f"no node has {limits[resource]} of {resource}, so the container can exhaust its node"
                    field = f"{path}.resources.limits[{resource}]"
                    yield Diagnostic(workload, certainty, field, message, "check the unit, and lower the limit")


RULE = Rule("limit-unreachable", scope=RELEASE, check=check)
