# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the workload kinds share (kubernetes `pkg/apis/apps/validation/validation.go`)."""

from __future__ import annotations

from typing import Optional

from ...api.objects import Object
from ...api.snapshot_fields import WORKLOAD_ANNOTATIONS
from ..context import ValidationContext
from ..field import FormattedValue, go_quote, struct_value
from ..int_or_percent import IntOrString
from ..label_selectors import format_selector, selector_matches, validate_label_selector
from ..metadata import annotations_of

DEFERS_WORKLOADS = "workloads are validated declaratively"


def validate_workload_annotations(
    context: ValidationContext, owner: Object, path: str = "metadata.annotations"
) -> None:
    """Validate the annotations that assign the pods to a Workload (validateDelegationAnnotations)."""
    annotations = annotations_of(owner)
    if annotations.keys() & WORKLOAD_ANNOTATIONS and context.gates.has("workload annotations are checked"):
        detail = f"must be set to a non-empty value when {' or '.join(WORKLOAD_ANNOTATIONS)} is set"
        for key in WORKLOAD_ANNOTATIONS:
            if not annotations.get(key):
                context.errors.required(f"{path}[{key}]", detail)


def validate_selector(context: ValidationContext, selector: Optional[Object], kind: str) -> None:
    if selector is None:
        errors = context.declarative_since(DEFERS_WORKLOADS) if kind == "statefulset" else context.errors
        errors.required("spec.selector")
    validate_label_selector(context, selector, "spec.selector")
    validate_selector_not_empty(context, selector, kind)


def validate_selector_not_empty(context: ValidationContext, selector: Optional[Object], kind: str) -> None:
    if selector is not None and not selector.get("matchLabels") and not selector.get("matchExpressions"):
        context.errors.invalid("spec.selector", format_selector(selector), f"empty selector is invalid for {kind}")


def validate_selector_match(context: ValidationContext, spec: Object) -> bool:
    """Validate that the selector matches the template's labels, and return whether it can be parsed."""
    matches = selector_matches(context, spec.get("selector"), template_labels(spec))
    if matches is False:
        add_selector_mismatch(context, spec)
    return matches is not None


def add_selector_mismatch(context: ValidationContext, spec: Object) -> None:
    labels = format_labels(context, template_labels(spec))
    context.errors.invalid("spec.template.metadata.labels", labels, "`selector` does not match template `labels`")


def validate_long_running(context: ValidationContext, spec: Object, kind: str) -> None:
    """Validate that the pods always restart and have no deadline."""
    pod_spec = (spec.get("template") or {}).get("spec") or {}
    context.errors.enum("spec.template.spec.restartPolicy", pod_spec.get("restartPolicy") or "Always", ("Always",))
    if pod_spec.get("activeDeadlineSeconds") is not None:
        detail = f"activeDeadlineSeconds in {kind} is not Supported"
        context.errors.forbidden("spec.template.spec.activeDeadlineSeconds", detail)


def template_labels(spec: Object) -> Optional[Object]:
    return ((spec.get("template") or {}).get("metadata") or {}).get("labels")


def rolling_update_limits(strategy: Object, unavailable: IntOrString, surge: IntOrString) -> list[IntOrString]:
    """Return maxUnavailable and maxSurge, with the given defaults (pkg/apis/apps/v1/defaults.go)."""
    limits = {name: value for name, value in (strategy.get("rollingUpdate") or {}).items() if value is not None}
    return [limits.get("maxUnavailable", unavailable), limits.get("maxSurge", surge)]


def format_strategy(strategy: Object) -> FormattedValue:
    """Format the update strategy of a Deployment or DaemonSet for an error."""
    unavailable, surge = rolling_update_limits(strategy, 0, 0)
    limits = None if strategy.get("rollingUpdate") is None else {"MaxUnavailable": unavailable, "MaxSurge": surge}
    return struct_value(strategy, {"Type": strategy["type"], "RollingUpdate": limits})


def format_labels(context: ValidationContext, labels: Optional[Object]) -> FormattedValue:
    """Format labels for an error: as JSON, or in Go syntax up to 1.33."""
    if context.gates.has("values in errors are JSON"):
        return struct_value(labels, labels and {key: value or "" for key, value in sorted(labels.items())})
    if labels is None:
        return FormattedValue(labels, "map[string]string(nil)")
    entries = ", ".join(f"{go_quote(key)}:{go_quote(value or '')}" for key, value in sorted(labels.items()))
    return FormattedValue(labels, f"map[string]string{{{entries}}}")
