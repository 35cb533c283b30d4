# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a PriorityClass (kubernetes `pkg/apis/scheduling/validation/validation.go`)."""

from __future__ import annotations

from ...api.objects import Object
from ..context import ValidationContext
from ..metadata import object_name
from ..pod.spec import PREEMPTION_POLICIES

_MAX_USER_PRIORITY = 1_000_000_000
_SYSTEM_PRIORITIES = {"system-node-critical": 2_000_001_000, "system-cluster-critical": 2_000_000_000}


def validate_priority_class(context: ValidationContext, priority_class: Object) -> None:
    name, value = object_name(priority_class), priority_class.get("value") or 0
    if name.startswith("system-"):
        message = _system_class_error(name, value, bool(priority_class.get("globalDefault")))
        if message:
            detail = f"priority class names with 'system-' prefix are reserved for system use only. error: {message}"
            context.errors.forbidden("metadata.name", detail)
    elif value > _MAX_USER_PRIORITY:
        context.errors.forbidden("value", f"maximum allowed value of a user defined priority is {_MAX_USER_PRIORITY}")
    if priority_class.get("preemptionPolicy") is not None:
        context.errors.required_enum("preemptionPolicy", priority_class["preemptionPolicy"], PREEMPTION_POLICIES)


def _system_class_error(name: str, value: int, is_default: bool) -> str:
    if name not in _SYSTEM_PRIORITIES:
        return f"{name} is not a known system priority class"
    if value != _SYSTEM_PRIORITIES[name]:
        return f"value of {name} PriorityClass must be {_SYSTEM_PRIORITIES[name]}"
    return f"globalDefault of {name} PriorityClass must be false" if is_default else ""
