# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a RuntimeClass (kubernetes `pkg/apis/node/validation/validation.go`)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...api.names import dns1123_label_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, struct_value
from ..metadata import validate_labels
from ..pod.declarative import validate_toleration_keys
from ..pod.resources import validate_overhead
from ..pod.tolerations import TOLERATION_FIELDS, validate_tolerations


def validate_runtime_class(context: ValidationContext, runtime_class: Object) -> None:
    handler, overhead = runtime_class.get("handler") or "", runtime_class.get("overhead") or {}
    scheduling = runtime_class.get("scheduling") or {}
    if not handler and context.gates.has("runtime classes need a handler"):
        context.declarative.required("handler")
    else:
        unit = "bytes" if context.gates.has("handlers of runtime classes in bytes") else "characters"
        context.declarative.invalid_each("handler", handler, dns1123_label_errors(handler, unit))
    validate_overhead(context, overhead.get("podFixed"), "overhead")
    validate_labels(context, scheduling.get("nodeSelector") or {}, "scheduling.nodeSelector")
    _validate_tolerations(context, scheduling.get("tolerations") or (), "scheduling.tolerations")


def _validate_tolerations(context: ValidationContext, tolerations: Sequence[Any], path: str) -> None:
    has_plain_path = context.gates.has("tolerations of runtime classes are at their path")
    validate_tolerations(context, tolerations, path if has_plain_path else f"{path}.tolerations")
    validate_toleration_keys(context, tolerations, path)
    seen = []
    for toleration, item_path in indexed(tolerations, path):
        fields = {name: toleration.get(name.lower()) or "" for name in TOLERATION_FIELDS}
        if fields in seen:
            struct = {**fields, "TolerationSeconds": toleration.get("tolerationSeconds")}
            context.errors.duplicate(item_path, struct_value(toleration, struct))
        seen.append(fields)
