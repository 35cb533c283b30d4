# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a Lease (kubernetes 1.37 `pkg/apis/coordination/validation/validation.go`)."""

from __future__ import annotations

from ...api.objects import Object
from ..context import ValidationContext
from ..field import json_value


def validate_lease(context: ValidationContext, lease: Object) -> None:
    errors, spec = context.errors, lease.get("spec") or {}
    errors.at_least("spec.leaseDurationSeconds", spec.get("leaseDurationSeconds"), 1, "must be greater than 0")
    errors.non_negative("spec.leaseTransitions", spec.get("leaseTransitions"))
    if not context.gates.enabled("CoordinatedLeaderElection"):
        return
    strategy = spec.get("strategy")
    if strategy and "/" in strategy:
        errors.invalid_each("spec.strategy.strategy", json_value(strategy), context.label_key_errors(strategy))
    else:
        errors.enum("spec.strategy.strategy", strategy, ["OldestEmulationVersion"])
    if spec.get("preferredHolder") and not strategy:
        errors.forbidden("spec.preferredHolder", "may only be specified if `strategy` is defined")
