# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Findings whose severity depends on whether the release replaces the pods that run."""

from __future__ import annotations

from ...api.edits import either
from ...api.findings import BLOCKED, FRAGILE, IMPOSSIBLE
from ...scheduling.simulation.rollout_limits import NO_DAEMON_SURGE, RolloutLimits, allow_unavailable
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import Diagnostic

RAISE_QUOTA = "raise or relax the quota until the release has rolled out"


def strategy_field(kind: str) -> str:
    """Return the field that says how a workload replaces its pods."""
    return "spec.strategy" if kind == "Deployment" else "spec.updateStrategy"


def quota_fix(kind: str, limits: RolloutLimits) -> str:
    """Return what lets a rollout finish that hangs at a quota."""
    if not limits.surge:
        return RAISE_QUOTA
    setting = allow_unavailable(limits.unavailable + 1) if kind == "Deployment" else NO_DAEMON_SURGE
    return either("raise the quota by one pod", setting)


def hanging_rollout(context: CheckContext, workload: Workload, message: str, fix: str) -> Diagnostic:
    """Return an error, or a warning if the workload runs and this release may start no rollout."""
    field = strategy_field(workload.kind)
    if context.updates.looks_unchanged(workload.ref):
        return Diagnostic(workload, FRAGILE, field, f"if this or a later release changes the pods, {message}", fix)
    return Diagnostic(workload, BLOCKED, field, message, fix)


def rollout_without_room(context: CheckContext, diagnostic: Diagnostic) -> Diagnostic:
    """Return the finding for a surge pod that does not fit, as a warning if no old pod is known to run."""
    workload = diagnostic.target
    if isinstance(workload, Workload) and not context.updates.old_pods(workload.ref):
        return diagnostic._replace(certainty=FRAGILE, message=f"once its pods run, {diagnostic.message}")
    return diagnostic


def rejected_pods(context: CheckContext, diagnostic: Diagnostic) -> Diagnostic:
    """Return the error for pods that admission rejects, or a warning if the workload needs no new pod now."""
    if isinstance(diagnostic.target, Workload) and context.updates.keeps_pods(diagnostic.target.ref):
        return _postponed(diagnostic)
    return diagnostic


def unless_all_run(context: CheckContext, diagnostic: Diagnostic) -> Diagnostic:
    """Turn an error about scheduling into a warning if the simulation of the release rejects none of the pods."""
    forecast = context.forecasts.get(diagnostic.target.key) if isinstance(diagnostic.target, Workload) else None
    return _postponed(diagnostic) if forecast and forecast.all_run and diagnostic.certainty == BLOCKED else diagnostic


def unless_held(context: CheckContext, diagnostic: Diagnostic) -> Diagnostic:
    """Turn the error of a pod template into a warning if the controller creates no pod from it yet."""
    workload, is_error = diagnostic.target, diagnostic.certainty in (BLOCKED, IMPOSSIBLE)
    if is_error and isinstance(workload, Workload) and context.updates.holds_pods(workload.ref):
        return _postponed(diagnostic)
    return diagnostic


def _postponed(diagnostic: Diagnostic) -> Diagnostic:
    return diagnostic._replace(certainty=FRAGILE, message=f"as soon as it needs a new pod: {diagnostic.message}")
