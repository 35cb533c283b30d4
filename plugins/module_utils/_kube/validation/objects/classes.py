# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""PriorityClasses and RuntimeClasses, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/scheduling/validation/validation.go` ValidatePriorityClass and
`pkg/apis/node/validation/validation.go` ValidateRuntimeClass (1.28 - 1.37).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..context import ValidationContext
from ..field import FormattedValue, go_json, named
from ..metadata import validate_labels
from ..pod.resources import check_overhead
from ..pod.taints import check_tolerations

_HIGHEST = 1_000_000_000
_SYSTEM = "system-"
_SYSTEM_VALUES = {"system-node-critical": 2_000_001_000, "system-cluster-critical": 2_000_000_000}
_PREEMPTION = ("PreemptLowerPriority", "Never")


def check_priority_class(review: ValidationContext, priority_class: Mapping[str, Any]) -> None:
    """The high values and the names that begin with `system-` are Kubernetes' own."""
    errors = review.errors
    name = (priority_class.get("metadata") or {}).get("name") or ""
    value, policy = priority_class.get("value") or 0, priority_class.get("preemptionPolicy")
    if name.startswith(_SYSTEM):
        reason = _against_system(name, value, bool(priority_class.get("globalDefault")))
        if reason:
            reserved = f"priority class names with '{_SYSTEM}' prefix are reserved for system use only. error: {reason}"
            errors.forbidden("metadata.name", reserved)
    elif value > _HIGHEST:
        errors.forbidden("value", f"maximum allowed value of a user defined priority is {_HIGHEST}")
    if policy == "":
        errors.required("preemptionPolicy")
    elif policy is not None and policy not in _PREEMPTION:
        errors.unsupported("preemptionPolicy", named(policy), _PREEMPTION)


def _against_system(name: str, value: int, is_default: bool) -> str:
    """Why the class is not the one that Kubernetes makes itself; empty where it is."""
    if name not in _SYSTEM_VALUES:
        return f"{name} is not a known system priority class"
    if value != _SYSTEM_VALUES[name]:
        return f"value of {name} PriorityClass must be {_SYSTEM_VALUES[name]}"
    return f"globalDefault of {name} PriorityClass must be false" if is_default else ""


def check_runtime_class(review: ValidationContext, runtime_class: Mapping[str, Any]) -> None:
    """What it adds to a pod is judged as in the pod."""
    handler, overhead = runtime_class.get("handler") or "", runtime_class.get("overhead") or {}
    scheduling = runtime_class.get("scheduling") or {}
    if not handler and review.options.handler_required:
        review.errors.required("handler")
    else:
        review.errors.invalid_each("handler", handler, review.options.handler(handler))
    check_overhead(review, overhead.get("podFixed"), "overhead")
    validate_labels(review, scheduling.get("nodeSelector") or {}, "scheduling.nodeSelector")
    _tolerations(review, scheduling.get("tolerations") or (), "scheduling.tolerations")


def _tolerations(review: ValidationContext, tolerations: Sequence[Any], path: str) -> None:
    """Each is there once; up to 1.34 their own errors name the list twice."""
    check_tolerations(review, tolerations, path if review.options.class_tolerations_once else f"{path}.tolerations")
    seen = set()
    for index, item in enumerate(tolerations):
        toleration = item or {}
        texts = {name: toleration.get(name.lower()) or "" for name in ("Key", "Operator", "Value", "Effect")}
        key = tuple(texts.values())
        if key in seen:
            whole = {**texts, "TolerationSeconds": toleration.get("tolerationSeconds")}
            review.errors.duplicate(f"{path}[{index}]", FormattedValue(toleration, go_json(whole)))
        seen.add(key)
