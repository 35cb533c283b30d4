# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""PodDisruptionBudgets, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/policy/validation/validation.go` ValidatePodDisruptionBudgetSpec (1.28 - 1.37).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..context import ValidationContext
from ..field import FormattedValue, go_json, named
from ..int_or_percent import check_amount, check_at_most_all
from ..label_selectors import check_label_selector, selector_shown

_POLICIES = ("AlwaysAllow", "IfHealthyBudget")
_BOUNDS = ("minAvailable", "maxUnavailable")


def check_budget(review: ValidationContext, budget: Mapping[str, Any]) -> None:
    """One of the two bounds, or none, is stated."""
    spec = budget.get("spec") or {}
    stated = {name: spec[name] for name in _BOUNDS if spec.get(name) is not None}
    if len(stated) == len(_BOUNDS):
        review.errors.invalid("spec", _shown(spec), "minAvailable and maxUnavailable cannot be both set")
    for name, amount in stated.items():
        check_amount(review, amount, f"spec.{name}")
        check_at_most_all(review, amount, f"spec.{name}")
    check_label_selector(review, spec.get("selector"), "spec.selector")
    policy = spec.get("unhealthyPodEvictionPolicy")
    if policy is not None and policy not in _POLICIES:
        review.errors.unsupported("spec.unhealthyPodEvictionPolicy", named(policy), _POLICIES)


def _shown(spec: Mapping[str, Any]) -> FormattedValue:
    """The specification as the server's own struct."""
    amounts = [go_json(spec.get(name)) for name in _BOUNDS]
    return FormattedValue(
        spec,
        f'{{"MinAvailable":{amounts[0]},"Selector":{selector_shown(spec.get("selector")).text},'
        f'"MaxUnavailable":{amounts[1]},"UnhealthyPodEvictionPolicy":{go_json(spec.get("unhealthyPodEvictionPolicy"))}}}',
    )
