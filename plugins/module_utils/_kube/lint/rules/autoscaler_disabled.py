# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler whose target has no replicas (Kubernetes pkg/controller/podautoscaler reconcileAutoscaler)."""

from __future__ import annotations

from ...api.edits import REMOVE, edit
from ...api.findings import BLOCKED, DEAD
from ...api.objects import mapping
from ...api.workloads import SCALABLE_KINDS
from ...scheduling.cluster.updates import AUTOSCALER, scale_target
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

CONDITION = "ScalingDisabled: scaling is disabled since the replica count of the target is zero"


def check(context: CheckContext) -> Diagnostics:
    for (namespace, name), value in context.after_apply(AUTOSCALER, "autoscaling").items():
        workload = context.by_key.get(scale_target(value, namespace))
        may_be_zero = mapping(value.get("spec")).get("minReplicas") == 0
        if workload and workload.kind in SCALABLE_KINDS and workload.replicas == 0 and not may_be_zero:
            message = f"no pod starts, despite minReplicas of {AUTOSCALER} {name}: {CONDITION}"
            is_set = workload.owner.spec.get("replicas") is not None
            removal = edit("remove spec.replicas from the manifest", "spec.replicas", REMOVE)
            fix = removal if is_set else "scale the workload to 1 with kubectl scale"
            # Scaling a running workload to zero is the documented way to suspend its autoscaler.
            is_suspended = not is_set or context.updates.old_pods(workload.ref)
            yield Diagnostic(workload, DEAD if is_suspended else BLOCKED, "spec.replicas", message, fix)


RULE = Rule("autoscaler-disabled", scope=RELEASE, check=check)
