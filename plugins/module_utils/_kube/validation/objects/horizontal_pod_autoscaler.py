# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a HorizontalPodAutoscaler (kubernetes 1.37 `pkg/apis/autoscaling/validation/validation.go`)."""

from __future__ import annotations

from ...api.names import dns1123_label_errors, path_segment_errors
from ...api.objects import Object
from ...api.quantity import parse_quantity
from ...api.workloads import api_group
from ..context import ValidationContext
from ..field import indexed, json_value
from ..metadata import annotations_of
from ..pod.resources import validate_container_resource_name
from .workload import DEFERS_WORKLOADS

# The field of each metric type, in upstream's order: only the first one that is set is validated.
_SOURCES = {
    "Object": "object",
    "External": "external",
    "Pods": "pods",
    "Resource": "resource",
    "ContainerResource": "containerResource",
}
_V1_METRICS = "autoscaling.alpha.kubernetes.io/metrics"
_V1_BEHAVIOR = "autoscaling.alpha.kubernetes.io/behavior"


def validate_autoscaler(context: ValidationContext, autoscaler: Object) -> None:
    spec = autoscaler.get("spec") or {}
    _validate_target_and_bounds(context, spec)
    for metric, path in indexed(spec.get("metrics"), "spec.metrics"):
        _validate_metric(context, metric, path)
    if not any((metric or {}).get("type") in ("Object", "External") for metric in spec.get("metrics") or ()):
        _forbid_zero(context, spec)
    for name in ("scaleUp", "scaleDown"):
        _validate_scaling_rules(context, (spec.get("behavior") or {}).get(name) or {}, f"spec.behavior.{name}")


def validate_autoscaler_v1(context: ValidationContext, autoscaler: Object) -> None:
    """Report errors at the paths of v2, to which the API server converts the object (`v1/conversion.go`)."""
    spec, annotations = autoscaler.get("spec") or {}, annotations_of(autoscaler)
    _validate_target_and_bounds(context, spec)
    target = {"type": "Utilization", "averageUtilization": spec.get("targetCPUUtilizationPercentage")}
    _validate_metric_target(context, target, "spec.metrics[0].resource.target")
    if _V1_METRICS not in annotations:
        _forbid_zero(context, spec)
    for key in (_V1_METRICS, _V1_BEHAVIOR):
        if key in annotations:
            context.errors.skip(
                f"metadata.annotations[{key}]", "the gate validates these settings only in autoscaling/v2"
            )


def _validate_target_and_bounds(context: ValidationContext, spec: Object) -> None:
    minimum, maximum = 1 if spec.get("minReplicas") is None else spec["minReplicas"], spec.get("maxReplicas") or 0
    target = spec.get("scaleTargetRef") or {}
    if is_deferred := context.gates.has(DEFERS_WORKLOADS):
        context.deferred.required_fields("spec.scaleTargetRef", target, "kind", "name")
    lowest = 0 if context.gates.enabled("HPAScaleToZero") else 1
    if minimum < lowest:
        context.declarative.invalid("spec.minReplicas", minimum, f"must be greater than or equal to {lowest}")
    if maximum < 1 and not context.gates.has("missing replica limits and priority level types are required"):
        context.errors.invalid("spec.maxReplicas", maximum, "must be greater than 0")
    elif maximum == 0:
        context.declarative.required("spec.maxReplicas", context.handwritten("must be set and greater than 0"))
    elif maximum < 0:
        context.declarative.invalid("spec.maxReplicas", maximum, "must be greater than or equal to 1")
    if maximum < minimum:
        context.errors.invalid("spec.maxReplicas", maximum, "must be greater than or equal to `minReplicas`")
    needs_group = target.get("kind") != "ReplicationController"
    _validate_reference(context, target, "spec.scaleTargetRef", needs_group, is_deferred)


def _forbid_zero(context: ValidationContext, spec: Object) -> None:
    if spec.get("minReplicas") == 0:
        detail = "must specify at least one Object or External metric to support scaling to zero replicas"
        context.errors.forbidden("spec.metrics", detail)


def _validate_reference(
    context: ValidationContext, reference: Object, path: str, needs_group: bool, is_deferred: bool = False
) -> None:
    validate = context.errors.optional_format if is_deferred else context.errors.required_format
    for name in ("kind", "name"):
        validate(f"{path}.{name}", reference.get(name), path_segment_errors)
    if not context.gates.has("scale targets need a group"):
        return
    version = reference.get("apiVersion") or ""
    if version.count("/") > 1:
        context.errors.invalid(f"{path}.apiVersion", version, f"unexpected GroupVersion string: {version}")
    elif needs_group and not api_group(reference):
        context.errors.invalid(f"{path}.apiVersion", version, "apiVersion must specify API group")


def _validate_metric(context: ValidationContext, metric: Object, path: str) -> None:
    errors, metric_type = context.errors, metric.get("type") or ""
    if not metric_type:
        errors.required(f"{path}.type", "must specify a metric source type")
    errors.enum(f"{path}.type", metric_type, sorted(_SOURCES))
    present = [name for name in _SOURCES.values() if metric.get(name) is not None]
    for name in present[:1]:
        validate = _validate_resource_source if name in ("resource", "containerResource") else _validate_named_source
        validate(context, name, metric[name], f"{path}.{name}")
    expected = _SOURCES.get(metric_type)
    if expected is None:
        errors.enum(f"{path}.type", metric_type, sorted(_SOURCES))  # upstream checks it twice
    elif expected not in present:
        errors.required(f"{path}.{expected}", "must populate information for the given metric source")
    for name in present:
        if name != expected and len(present) > 1:
            errors.forbidden(f"{path}.{name}", "must populate the given metric source only")


def _validate_resource_source(context: ValidationContext, field: str, source: Object, path: str) -> None:
    errors, target = context.errors, source.get("target") or {}
    if not source.get("name"):
        errors.required(f"{path}.name", "must specify a resource name")
    elif field == "containerResource":
        validate_container_resource_name(context, source["name"], f"{path}.name")
    if field == "containerResource":
        errors.required_format(
            f"{path}.container", source.get("container"), dns1123_label_errors, "must specify a container"
        )
    _validate_metric_target(context, target, f"{path}.target")
    count = sum(target.get(name) is not None for name in ("averageUtilization", "averageValue"))
    if count == 0:
        errors.required(
            f"{path}.target.averageUtilization", "must set either a target raw value or a target utilization"
        )
    elif count == 2:
        errors.forbidden(f"{path}.target.averageValue", "may not set both a target raw value and a target utilization")


def _validate_named_source(context: ValidationContext, field: str, source: Object, path: str) -> None:
    errors, target, name = context.errors, source.get("target") or {}, (source.get("metric") or {}).get("name")
    if field == "object":
        _validate_reference(context, source.get("describedObject") or {}, f"{path}.describedObject", needs_group=False)
    errors.required_format(f"{path}.metric.name", name, path_segment_errors, "must specify a metric name")
    _validate_metric_target(context, target, f"{path}.target")
    has_value, has_average = target.get("value") is not None, target.get("averageValue") is not None
    if field == "pods" and not has_average:
        errors.required(f"{path}.target.averageValue", "must specify a positive target averageValue")
    elif not has_value and not has_average:
        alternative = "or averageValue" if field == "object" else "for metric or a per-pod target"
        errors.required(f"{path}.target.averageValue", f"must set either a target value {alternative}")
    elif field == "external" and has_value and has_average:
        errors.forbidden(f"{path}.target.value", "may not set both a target value for metric and a per-pod target")


def _validate_metric_target(context: ValidationContext, target: Object, path: str) -> None:
    errors, target_type = context.errors, target.get("type") or ""
    if not target_type:
        errors.required(f"{path}.type", "must specify a metric target type")
    if target_type not in ("Utilization", "Value", "AverageValue"):
        errors.invalid(f"{path}.type", json_value(target_type), "must be either Utilization, Value, or AverageValue")
    for name in ("value", "averageValue"):
        if target.get(name) is not None and (quantity := parse_quantity(target[name])).sign() <= 0:
            errors.invalid(f"{path}.{name}", quantity.canonical(), "must be positive")
    errors.at_least(f"{path}.averageUtilization", target.get("averageUtilization"), 1, "must be greater than 0")


def _validate_scaling_rules(context: ValidationContext, rules: Object, path: str) -> None:
    errors, window = context.errors, rules.get("stabilizationWindowSeconds")
    errors.at_least(f"{path}.stabilizationWindowSeconds", window, 0, "must be greater than or equal to zero")
    errors.at_most(f"{path}.stabilizationWindowSeconds", window, 3600, "must be less than or equal to 3600")
    errors.enum(f"{path}.selectPolicy", rules.get("selectPolicy"), ("Disabled", "Max", "Min"))
    if rules.get("policies") == []:  # null gets the default policies
        errors.required(f"{path}.policies", "must specify at least one Policy")
    for policy, item_path in indexed(rules.get("policies"), f"{path}.policies"):
        period = policy.get("periodSeconds") or 0
        errors.enum(f"{item_path}.type", policy.get("type") or "", ("Percent", "Pods"))
        errors.positive(f"{item_path}.value", policy.get("value") or 0)
        errors.positive(f"{item_path}.periodSeconds", period)
        errors.at_most(f"{item_path}.periodSeconds", period, 1800, "must be less than or equal to 1800")
    if context.gates.enabled("HPAConfigurableTolerance"):
        errors.non_negative_quantity(f"{path}.tolerance", rules.get("tolerance"))
