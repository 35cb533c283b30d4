# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Empty pod-level resources, which determine the QoS class up to Kubernetes 1.36."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    if context.gates.enabled("PodLevelResources") and not context.gates.has("qos compares each container"):
        for workload in context.decoded_workloads:
            resources = workload.spec.get("resources")
            if resources is not None and not resources.get("limits") and not resources.get("requests"):
                message = "empty pod-level resources override those of the containers, so the pod is BestEffort"
                fix = "remove the field, so that the containers count"
                yield Diagnostic(workload, FRAGILE, workload.field("resources"), message, fix, value={})


RULE = Rule("empty-pod-resources", scope=OBJECT, check=check, group=TRAP)
