# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a Deployment (kubernetes `pkg/apis/apps/validation/validation.go` ValidateDeployment)."""

from __future__ import annotations

from ...api.objects import Object, integer
from ..context import ValidationContext
from ..field import json_value
from ..int_or_percent import int_or_percent_value, validate_int_or_percent, validate_max_100_percent
from ..metadata import validate_object_meta
from .replica_set import validate_selector_and_template
from .workload import format_strategy, rolling_update_limits, validate_workload_annotations


def validate_deployment(context: ValidationContext, deployment: Object) -> None:
    errors, spec = context.errors, deployment.get("spec") or {}
    validate_object_meta(context, deployment)
    errors.non_negative("spec.replicas", integer(spec.get("replicas")))
    validate_selector_and_template(context, spec)
    if spec.get("strategy"):
        _validate_strategy(context, spec["strategy"], "spec.strategy")
    for name in ("minReadySeconds", "revisionHistoryLimit", "progressDeadlineSeconds"):
        errors.non_negative(f"spec.{name}", spec.get(name))
    deadline = 600 if spec.get("progressDeadlineSeconds") is None else spec["progressDeadlineSeconds"]
    if deadline <= (spec.get("minReadySeconds") or 0):
        errors.invalid("spec.progressDeadlineSeconds", deadline, "must be greater than minReadySeconds")
    validate_workload_annotations(context, deployment)


def _validate_strategy(context: ValidationContext, strategy: Object, path: str) -> None:
    strategy_type = strategy.get("type") or "RollingUpdate"
    if strategy_type == "RollingUpdate":
        unavailable, surge = rolling_update_limits(strategy, "25%", "25%")
        unavailable_path = f"{path}.rollingUpdate.maxUnavailable"
        validate_int_or_percent(context, unavailable, unavailable_path)
        validate_int_or_percent(context, surge, f"{path}.rollingUpdate.maxSurge")
        if not int_or_percent_value(unavailable) and not int_or_percent_value(surge):
            context.errors.invalid(unavailable_path, json_value(unavailable), "may not be 0 when `maxSurge` is 0")
        validate_max_100_percent(context, unavailable, unavailable_path)
    elif strategy_type != "Recreate":
        context.errors.unsupported(path, format_strategy(strategy), ("Recreate", "RollingUpdate"))
    elif strategy.get("rollingUpdate") is not None:
        context.errors.forbidden(f"{path}.rollingUpdate", "may not be specified when strategy `type` is 'Recreate'")
