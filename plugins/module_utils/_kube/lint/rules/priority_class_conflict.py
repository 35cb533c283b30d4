# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A second default PriorityClass, or a pod that contradicts its class.

Source: Kubernetes plugin/pkg/admission/priority validatePriorityClass and admitPod (1.28 - 1.38).
"""

from __future__ import annotations

from ...api.edits import REMOVE, edit
from ...api.findings import BLOCKED, IMPOSSIBLE
from ...api.objects import text
from ...scheduling.results.admission import BUILT_IN_PRIORITIES
from ..framework.context import CheckContext
from ..framework.objects import Object
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.rollouts import rejected_pods

KIND, GROUP = "PriorityClass", "scheduling.k8s.io"


def check(context: CheckContext) -> Diagnostics:
    classes = {name: each for (_scope, name), each in context.after_apply(KIND, GROUP).items()}
    defaults = [name for name, each in classes.items() if each.get("globalDefault")]
    stored = {name for (_scope, name), each in context.existing(KIND).items() if each.get("globalDefault")}
    defaults.sort(key=lambda name: name not in stored)
    for name in defaults[1:]:
        if name not in stored and (obj := context.by_identity.get((GROUP, KIND, "", name))):
            message = f"PriorityClass {defaults[0]} is already marked as default. Only one default can exist"
            yield Diagnostic(obj, BLOCKED, "globalDefault", message, "set globalDefault in only one PriorityClass")
    classes.update({name: {"value": value} for name, value in BUILT_IN_PRIORITIES.items()})
    if len(defaults) == 1 or (not defaults and context.is_complete(KIND)):
        classes[""] = classes[defaults[0]] if defaults else {}
    yield from _check_pods(context, classes)


def _check_pods(context: CheckContext, classes: dict[str, Object]) -> Diagnostics:
    for workload in context.workloads_with("preemptionPolicy", "priority"):
        if (found := classes.get(text(workload.spec.get("priorityClassName")))) is None:
            continue
        policy = found.get("preemptionPolicy") or "PreemptLowerPriority"
        for field, computed in (("priority", found.get("value") or 0), ("preemptionPolicy", policy)):
            if workload.spec.get(field) not in (None, computed):
                message = (
                    f"the API server rejects the pods: {field} ({workload.spec[field]}) must not be provided in pod "
                    f"spec; priority admission controller computed {computed} from the given PriorityClass name"
                )
                fix = edit("remove this field, and set it in a PriorityClass", workload.field(field), REMOVE)
                yield rejected_pods(context, Diagnostic(workload, IMPOSSIBLE, workload.field(field), message, fix))


RULE = Rule("priority-class-conflict", scope=RELEASE, check=check)
