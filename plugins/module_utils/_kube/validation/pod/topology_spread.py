# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate topology spread constraints.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateTopologySpreadConstraints.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ..context import ValidationContext
from ..field import indexed
from ..label_selectors import validate_label_selector
from .match_label_keys import merged_selector, validate_label_keys, validate_unmerged_label_keys


def validate_topology_spread(context: ValidationContext, constraints: Sequence[Any], path: str) -> None:
    errors, items = context.errors, indexed(constraints, path)
    remaining = [(item.get("topologyKey") or "", item.get("whenUnsatisfiable") or "") for item, _path in items]
    for constraint, item_path in items:
        key, action = remaining.pop(0)
        errors.positive(f"{item_path}.maxSkew", constraint.get("maxSkew") or 0)
        if not key:
            errors.required(f"{item_path}.topologyKey", "can not be empty")
        errors.enum(f"{item_path}.whenUnsatisfiable", action, ("DoNotSchedule", "ScheduleAnyway"))
        if (key, action) in remaining:
            errors.duplicate(f"{item_path}.{{topologyKey, whenUnsatisfiable}}", f"{{{key}, {action}}}")
        _validate_min_domains(context, constraint.get("minDomains"), action, f"{item_path}.minDomains")
        if context.gates.enabled("NodeInclusionPolicyInPodTopologySpread"):
            for field in ("nodeAffinityPolicy", "nodeTaintsPolicy"):
                errors.enum(f"{item_path}.{field}", constraint.get(field), ("Honor", "Ignore"))
        selector = constraint.get("labelSelector")
        if context.gates.enabled("MatchLabelKeysInPodTopologySpreadSelectorMerge"):
            selector = merged_selector(context, constraint)
            validate_label_keys(context, constraint, selector, item_path)
        elif context.gates.enabled("MatchLabelKeysInPodTopologySpread"):
            validate_unmerged_label_keys(context, constraint, item_path)
        validate_label_selector(context, selector, f"{item_path}.labelSelector")


def _validate_min_domains(context: ValidationContext, number: Any, action: str, path: str) -> None:
    if number is None or not context.gates.enabled("MinDomainsInPodTopologySpread"):
        return
    context.errors.positive(path, number)
    if action != "DoNotSchedule":
        detail = f"can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {action}"
        context.errors.invalid(path, number, detail)
