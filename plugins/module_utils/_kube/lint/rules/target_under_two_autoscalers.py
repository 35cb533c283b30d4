# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A workload with several autoscalers (Kubernetes pkg/controller/podautoscaler validateAndParseSelector)."""

from __future__ import annotations

from ...api.findings import DEAD
from ..framework.context import CheckContext
from ..framework.objects import WorkloadKey
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers, scale_target


def check(context: CheckContext) -> Diagnostics:
    names: dict[WorkloadKey, set[str]] = {}
    for (namespace, name), value in context.after_apply("HorizontalPodAutoscaler", "autoscaling").items():
        names.setdefault(scale_target(value, namespace), set()).add(name)
    for obj, _minimum, _maximum, (kind, namespace, name) in autoscalers(context):
        if others := sorted(names.get((kind, namespace, name), set()) - {obj.name}):
            message = f"{kind} {name} is also the target of {' and '.join(others)}, so no autoscaler scales it"
            fix = "merge the metrics into one HorizontalPodAutoscaler"
            yield Diagnostic(obj, DEAD, "spec.scaleTargetRef", message, fix)


RULE = Rule("target-under-two-autoscalers", scope=RELEASE, check=check)
