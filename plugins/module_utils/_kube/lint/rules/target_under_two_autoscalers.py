# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A workload with several autoscalers (Kubernetes pkg/controller/podautoscaler validateAndParseSelector)."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import field_at
from ...api.workloads import WorkloadKey
from ...scheduling.cluster.terms import pod_selector
from ...scheduling.cluster.updates import AUTOSCALER, scale_target
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers, scaled_objects


def check(context: CheckContext) -> Diagnostics:
    names: dict[WorkloadKey, set[str]] = {}
    for (namespace, name), value in context.after_apply(AUTOSCALER, "autoscaling").items():
        names.setdefault(scale_target(value, namespace), set()).add(name)
    yield from _check_scaled_objects(context, names)
    reported = set()
    for obj, _minimum, _maximum, (kind, namespace, name) in autoscalers(context):
        if others := sorted(names.get((kind, namespace, name), set()) - {obj.name}):
            if (kind, namespace, name) in reported:
                continue
            reported.add((kind, namespace, name))
            message = f"{kind} {name} is also the target of {' and '.join(others)}, so no autoscaler scales it"
            note = _are_alternatives(context, (kind, namespace, name), names[kind, namespace, name])
            fix = "apply only one of the files" if note else "merge the metrics into one HorizontalPodAutoscaler"
            yield Diagnostic(obj, DEAD, "spec.scaleTargetRef", message, fix, note)
        elif workload := context.by_key.get((kind, namespace, name)):
            selected = context.select(namespace, pod_selector(workload.owner.spec.get("selector")) or None)
            if other := next((each for each in selected if each.key != workload.key and each.key in names), None):
                cause = f"the selector of {workload} also matches the pods of {other}, which has its own autoscaler"
                message = f"{cause}, so neither scales (AmbiguousSelector)"
                yield Diagnostic(obj, DEAD, "spec.scaleTargetRef", message, "give the workloads distinct selectors")


def _check_scaled_objects(context: CheckContext, names: dict[WorkloadKey, set[str]]) -> Diagnostics:
    """KEDA's webhook rejects these (KEDA 2.x `apis/keda/v1alpha1/scaledobject_webhook.go`)."""
    first: dict[WorkloadKey, str] = {}
    for obj, target in scaled_objects(context):
        own = field_at(obj.spec, "advanced.horizontalPodAutoscalerConfig.name") or f"keda-hpa-{obj.name}"
        others = [f"{AUTOSCALER} {name}" for name in sorted(names.get(target, ())) if name != own]
        if first.setdefault(target, obj.name) != obj.name:
            others.append(f"{obj.kind} {first[target]}")
        if others:
            message = f"{target[0]} {target[2]} is also the target of {others[0]}, so KEDA rejects the {obj.kind}"
            yield Diagnostic(obj, DEAD, "spec.scaleTargetRef", message, f"keep only one {obj.kind}, with all triggers")


def _are_alternatives(context: CheckContext, target: WorkloadKey, names: set[str]) -> bool:
    """Return whether each autoscaler has its own file, and their target is unknown, so they are not one release."""
    kind, namespace, name = target
    if context.is_applied or target in context.by_key or (namespace, name) in context.existing(kind):
        return False
    objects = (context.by_identity.get(("autoscaling", AUTOSCALER, namespace, each)) for each in names)
    return len({obj.subject.file for obj in objects if obj}) == len(names)


RULE = Rule("target-under-two-autoscalers", scope=RELEASE, check=check)
