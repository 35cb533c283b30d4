# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler whose maxReplicas fits on no set of the cluster's nodes."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import maxima_by_target
from ..support.domains import one_per_domain


def check(context: CheckContext) -> Diagnostics:
    autoscalers = maxima_by_target(context)
    for key, workload in context.by_key.items():
        if key not in context.forecasts or not (ceiling := context.forecasts[key].ceiling):
            continue
        autoscaler = autoscalers.get(key)
        if autoscaler and any(constraint.domains == ceiling.pods for constraint in one_per_domain(context, workload)):
            continue  # See autoscaler-exceeds-domains.
        maximum = context.updates.maximum(workload.ref)
        message = (
            f"the autoscaler may scale {workload} to {maximum} pods, but only {ceiling.pods} fit, so under load the "
            f"others stay Pending: {ceiling.message.partition(' preemption:')[0]}"
        )
        fix = f"lower {autoscaler.field if autoscaler else 'maxReplicas'} to {ceiling.pods}, or add nodes"
        if autoscaler:
            yield Diagnostic(autoscaler.obj, FRAGILE, f"spec.{autoscaler.field}", message, fix)
        else:  # The autoscaler is only in the cluster.
            yield Diagnostic(workload, FRAGILE, workload.field("containers"), message, fix)


RULE = Rule("autoscaler-exceeds-capacity", scope=RELEASE, check=check)
