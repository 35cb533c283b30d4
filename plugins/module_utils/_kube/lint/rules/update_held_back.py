# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A workload whose changes reach no pod (Kubernetes pkg/controller/statefulset, pkg/controller/deployment/sync.go)."""

from __future__ import annotations

from ...api.edits import REMOVE, edit
from ...api.findings import DEAD, STYLE
from ...api.objects import int_or_default, mapping
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        if workload.kind == "StatefulSet" and workload.replicas is not None and workload.replicas > 0:
            strategy = mapping(workload.owner.spec.get("updateStrategy"))
            partition = int_or_default(mapping(strategy.get("rollingUpdate")).get("partition"))
            if partition >= workload.replicas:
                message = f"partition {partition} is not below replicas ({workload.replicas}), so no pod is updated"
                field = "spec.updateStrategy.rollingUpdate.partition"
                fix = edit("lower the partition; 0 updates all pods", field, 0)
                yield Diagnostic(workload, DEAD, field, message, fix)
        elif workload.kind == "Deployment" and workload.owner.spec.get("paused") is True:
            yield _paused(context, workload)


def _paused(context: CheckContext, workload: Workload) -> Diagnostic:
    """A pause in the manifest is intended. One from `kubectl rollout pause` silently holds the release back."""
    message = "the Deployment is paused, so no pod is updated until you resume it"
    if not any(field.steps[-1].name == "paused" for field in context.kept_fields.get(workload.key, ())):
        return Diagnostic(workload, STYLE, "spec.paused", message, edit("remove spec.paused", "spec.paused", REMOVE))
    certainty = STYLE if context.updates.looks_unchanged(workload.ref) else DEAD
    fix = f"run: kubectl rollout resume deployment/{workload.name} -n {workload.namespace}"
    return Diagnostic(workload, certainty, "spec.paused", message, fix)


RULE = Rule("update-held-back", scope=RELEASE, check=check)
