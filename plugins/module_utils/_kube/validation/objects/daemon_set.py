# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a DaemonSet (kubernetes `pkg/apis/apps/validation/validation.go` ValidateDaemonSet)."""

from __future__ import annotations

import re

from ...api.objects import Object
from ..context import ValidationContext
from ..field import json_value
from ..int_or_percent import int_or_percent_value, validate_int_or_percent, validate_max_100_percent
from ..label_selectors import validate_label_selector
from ..metadata import annotations_of, validate_object_meta
from ..pod.spec import validate_pod_template_spec
from . import workload

_GENERATION = "deprecated.daemonset.template.generation"


def validate_daemon_set(context: ValidationContext, daemon_set: Object) -> None:
    spec = daemon_set.get("spec") or {}
    # The API server converts this annotation to an int64 while it decodes (`pkg/apis/apps/v1/conversion.go`).
    generation = annotations_of(daemon_set).get(_GENERATION, "0")
    if not re.fullmatch(r"[+-]?[0-9]{1,19}", generation) or not -(2**63) <= int(generation) < 2**63:
        context.errors.invalid(f"metadata.annotations[{_GENERATION}]", generation, "must be an integer of 64 bits")
        context.errors.readable = False
        return
    validate_object_meta(context, daemon_set)
    validate_label_selector(context, spec.get("selector"), "spec.selector")
    workload.validate_selector_match(context, spec)
    workload.validate_selector_not_empty(context, spec.get("selector"), "daemonset")
    validate_pod_template_spec(context, spec.get("template"), "spec.template")
    workload.validate_long_running(context, spec, "DaemonSet")
    context.errors.non_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    strategy, path = spec.get("updateStrategy") or {}, "spec.updateStrategy"
    if (strategy.get("type") or "RollingUpdate") == "RollingUpdate":
        _validate_rolling_update(context, strategy, f"{path}.rollingUpdate")
    elif strategy["type"] != "OnDelete":
        context.errors.unsupported(path, workload.format_strategy(strategy), ("RollingUpdate", "OnDelete"))
    context.errors.non_negative("spec.revisionHistoryLimit", spec.get("revisionHistoryLimit"))


def _validate_rolling_update(context: ValidationContext, strategy: Object, path: str) -> None:
    unavailable, surge = workload.rolling_update_limits(strategy, 1, 0)
    for validate in (validate_int_or_percent, validate_max_100_percent):
        validate(context, unavailable, f"{path}.maxUnavailable")
        validate(context, surge, f"{path}.maxSurge")
    if int_or_percent_value(unavailable) and int_or_percent_value(surge):
        context.errors.invalid(f"{path}.maxSurge", json_value(surge), "may not be set when maxUnavailable is non-zero")
    elif not int_or_percent_value(unavailable) and not int_or_percent_value(surge):
        context.errors.required(f"{path}.maxUnavailable", "cannot be 0 when maxSurge is 0")
