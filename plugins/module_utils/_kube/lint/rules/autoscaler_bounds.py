# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler without a range to scale in (Kubernetes pkg/apis/autoscaling/validation, 1.28 - 1.38)."""

from __future__ import annotations

from ...api.findings import DEAD
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers


def check(context: CheckContext) -> Diagnostics:
    for obj, minimum, maximum, _target in autoscalers(context):
        if minimum == maximum > 0:
            message = f"minReplicas and maxReplicas are both {minimum}, so the autoscaler never scales"
            fix = "raise maxReplicas, or remove the autoscaler and set the workload's spec.replicas"
            yield Diagnostic(obj, DEAD, "spec.maxReplicas", message, fix)


RULE = Rule("autoscaler-bounds", scope=RELEASE, check=check)
