# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate `schedulingGates`, `schedulingGroup` and `evictionResponders` (KEP-4563).

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateSchedulingGates, validateSchedulingGroup, and the
declarative validation of PodSpec.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from ...api.names import dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import FormattedValue, Messages, indexed, json_value

_MAX_RESPONDERS = 10


def validate_scheduling_gates(context: ValidationContext, scheduling_gates: Sequence[Any], path: str) -> None:
    seen: set[str] = set()
    for index, item in enumerate(scheduling_gates):
        name = (item or {}).get("name") or ""
        context.errors.check_format(f"{path}[{index}]", name, context.label_key_errors)
        context.errors.distinct(f"{path}[{index}]", name, seen)


def validate_scheduling_group(context: ValidationContext, group: Object, path: str) -> None:
    if group.get("podGroupName") is None:
        context.errors.invalid(f"{path}.podGroupName", None, "must specify one of: `podGroupName`")
    context.errors.check_format(f"{path}.podGroupName", group.get("podGroupName"), dns1123_subdomain_errors)
    if context.spec.get("evictionResponders") and context.gates.enabled("EvictionRequestAPI"):
        context.errors.forbidden(path, "may not be set when evictionResponders is set")


def validate_eviction_responders(context: ValidationContext, responders: Sequence[Any], path: str) -> None:
    context.errors.max_items(path, responders, _MAX_RESPONDERS)
    seen: set[FormattedValue] = set()
    for responder, item_path in indexed(responders, path):
        name, priority = responder.get("name") or "", responder.get("priority")
        context.errors.distinct(item_path, json_value(name), seen)
        context.errors.required_format(f"{item_path}.name", name, partial(_responder_name_errors, context))
        context.errors.non_negative(f"{item_path}.priority", priority)
        if priority is None:
            context.errors.required(f"{item_path}.priority")
        elif priority > 100000:
            context.errors.invalid(f"{item_path}.priority", priority, "must be less than or equal to 100000")


def _responder_name_errors(context: ValidationContext, name: str) -> Messages:
    messages = context.label_key_errors(name)
    if not messages and "/" not in name:
        return ("must include a prefix (e.g. 'example.com/key')",)
    if not messages and f".{name.partition('/')[0]}".endswith((".k8s.io", ".kubernetes.io")):
        return ("domain names *.k8s.io, *.kubernetes.io are reserved",)
    return messages
