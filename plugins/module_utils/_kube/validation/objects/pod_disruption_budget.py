# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a PodDisruptionBudget (kubernetes `pkg/apis/policy/validation/validation.go`)."""

from __future__ import annotations

import json

from ...api.objects import Object
from ..context import ValidationContext
from ..field import struct_value
from ..int_or_percent import validate_int_or_percent, validate_max_100_percent
from ..label_selectors import format_selector, validate_label_selector


def validate_pod_disruption_budget(context: ValidationContext, budget: Object) -> None:
    spec = budget.get("spec") or {}
    selector, policy = spec.get("selector"), spec.get("unhealthyPodEvictionPolicy")
    bounds = [name for name in ("minAvailable", "maxUnavailable") if spec.get(name) is not None]
    if len(bounds) > 1:
        struct = {
            "MinAvailable": spec["minAvailable"],
            "Selector": None if selector is None else json.loads(format_selector(selector).text),
            "MaxUnavailable": spec["maxUnavailable"],
            "UnhealthyPodEvictionPolicy": policy,
        }
        context.errors.invalid("spec", struct_value(spec, struct), "minAvailable and maxUnavailable cannot be both set")
    for name in bounds:
        validate_int_or_percent(context, spec[name], f"spec.{name}")
        validate_max_100_percent(context, spec[name], f"spec.{name}")
    validate_label_selector(context, selector, "spec.selector")
    context.errors.enum("spec.unhealthyPodEvictionPolicy", policy, ("AlwaysAllow", "IfHealthyBudget"))
