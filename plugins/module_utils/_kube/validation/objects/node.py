# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a Node (kubernetes `pkg/apis/core/validation/validation.go` ValidateNode, validateNodeTaints)."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any, Optional

from ...api.objects import Object
from ...resources.resource_lists import rounded_quantities
from ..context import ValidationContext
from ..field import OMITTED, FormattedValue, go_quote, indexed, indexed_strings, strings, struct_value
from ..formats import cidr_errors
from ..metadata import validate_object_meta
from ..pod.resources import validate_resource_quantity
from ..pod.tolerations import TAINT_EFFECTS

_FEATURE_RULE = (
    "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or "
    "MyFeature/mySubFeature), and contain only alphanumeric characters and slashes"
)
_MAX_OWNERS = 20
_FEATURE = re.compile(r"[A-Z][a-zA-Z0-9]*(/[a-zA-Z][a-zA-Z0-9]*)*")


def validate_node(context: ValidationContext, node: Object) -> None:
    """Validate a node; upstream reports taints and swap under `metadata`."""
    spec, status = node.get("spec") or {}, node.get("status") or {}
    validate_object_meta(context, node)
    validate_taints(context, spec.get("taints"), "metadata.taints")
    for field in ("capacity", "allocatable"):
        resources = status.get("capacity") if status.get(field) is None else status[field]
        for name, quantity in rounded_quantities(resources).items():
            validate_resource_quantity(context, name, quantity, f"status.{field}.{name}")
    swap = (status.get("nodeInfo") or {}).get("swap") or {}
    context.errors.positive("metadata.nodeSwapStatus.capacity", swap.get("capacity"))
    if context.gates.enabled("NodeDeclaredFeatures"):
        _validate_declared_features(context, status.get("declaredFeatures") or (), "status.declaredFeatures")
    _validate_pod_cidrs(context, spec, "spec.podCIDRs")
    if context.gates.enabled("InPlacePodVerticalScalingSchedulerPreemption"):
        owners = strings((spec.get("podPreemptionPolicy") or {}).get("disableResizePreemption"))
        _validate_preemption_owners(context, owners, "spec.podPreemptionPolicy.disableResizePreemption")


def _validate_preemption_owners(context: ValidationContext, owners: Sequence[str], path: str) -> None:
    errors = context.declarative
    errors.max_items(path, owners, _MAX_OWNERS)
    items = indexed_strings(owners, path) if len(owners) <= _MAX_OWNERS else ()
    for owner, item_path in items:
        errors.check_format(item_path, owner, context.label_key_errors)
    seen: set[str] = set()
    for owner, item_path in items:
        errors.distinct(item_path, owner, seen)


def validate_taints(context: ValidationContext, taints: Optional[Sequence[Any]], path: str) -> None:
    seen = set()
    for taint, item_path in indexed(taints, path):
        key, value, effect = (taint.get(name) or "" for name in ("key", "value", "effect"))
        context.errors.check_format(f"{item_path}.key", key, context.label_key_errors)
        messages = context.label_value_errors(value)
        if messages:
            context.errors.invalid(f"{item_path}.value", value, ";".join(messages))
        context.errors.required_enum(f"{item_path}.effect", effect, TAINT_EFFECTS)
        if (key, effect) in seen:
            detail = "taints must be unique by key and effect pair"
            context.errors.duplicate(item_path, _format_taint(context, taint), detail)
        seen.add((key, effect))


def _format_taint(context: ValidationContext, taint: Object) -> FormattedValue:
    fields = {name: taint.get(name.lower()) or "" for name in ("Key", "Value", "Effect")}
    if context.gates.has("values in errors are JSON"):
        return struct_value(taint, {**fields, "TimeAdded": taint.get("timeAdded")})
    go_fields = ", ".join(f"{name}:{go_quote(text)}" for name, text in fields.items())
    return FormattedValue(taint, f"core.Taint{{{go_fields}, TimeAdded:(*v1.Time)(nil)}}")


def _validate_pod_cidrs(context: ValidationContext, spec: Object, path: str) -> None:
    cidrs = [cidr or "" for cidr in spec.get("podCIDRs") or ()]
    if spec.get("podCIDR") and cidrs[:1] != [spec["podCIDR"]]:
        cidrs = [spec["podCIDR"]]  # the legacy field wins (pkg/apis/core/v1/conversion.go)
    strict = context.gates.enabled("StrictIPCIDRValidation")
    for index, cidr in enumerate(cidrs):
        context.errors.invalid_each(f"{path}[{index}]", cidr, cidr_errors(cidr, strict))
    if len(cidrs) < 2:
        return
    invalid = [index for index, cidr in enumerate(cidrs) if cidr_errors(cidr, strict=False)]
    if invalid:
        cause = f"invalid CIDR[{invalid[0]}]: <nil> (invalid CIDR address: {cidrs[invalid[0]]})"
        detail = f"invalid PodCIDRs. failed to check with dual stack with error:{cause}"
        context.errors.add("Internal error", path, OMITTED, detail)
    if invalid or len(cidrs) > 2 or (":" in cidrs[0]) == (":" in cidrs[1]):
        context.errors.invalid(path, cidrs, "may specify no more than one CIDR for each IP family")


def _validate_declared_features(context: ValidationContext, features: Sequence[Any], path: str) -> None:
    for index, item in enumerate(features):
        feature = item or ""
        if len(feature) > 253:
            detail = f'invalid feature name "{feature}": must be no more than 253 characters'
            context.errors.invalid(f"{path}[{index}]", feature, detail)
        elif not _FEATURE.fullmatch(feature):
            context.errors.invalid(f"{path}[{index}]", feature, f'invalid feature name "{feature}": {_FEATURE_RULE}')
        successor = features[index + 1] if index + 1 < len(features) else None
        if successor is not None and feature == successor:
            context.errors.duplicate(f"{path}[{index + 1}]", successor)
        elif successor is not None and feature > successor:
            context.errors.invalid(f"{path}[{index + 1}]", successor, "list must be sorted alphabetically")
