# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that contradicts its RuntimeClass (Kubernetes plugin/pkg/admission/runtimeclass, 1.28 - 1.38)."""

from __future__ import annotations

from ...api.edits import REMOVE, Edit, edit, either
from ...api.findings import IMPOSSIBLE
from ...api.objects import mapping, string_map, text
from ...resources.resource_lists import resource_list
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.rollouts import rejected_pods


def check(context: CheckContext) -> Diagnostics:
    classes = context.after_apply("RuntimeClass", "node.k8s.io")
    for workload in context.workloads_with("overhead", "runtimeClassName"):
        name = text(workload.spec.get("runtimeClassName"))
        if not name and workload.spec.get("overhead"):
            message = "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead"
            removal = Edit("remove this field", {workload.field("overhead"): REMOVE})
            fix = either(removal, "set runtimeClassName to a class with this overhead")
            yield rejected_pods(context, Diagnostic(workload, IMPOSSIBLE, workload.field("overhead"), message, fix))
        elif runtime := classes.get(("", name)):
            required = string_map(mapping(runtime.get("scheduling")).get("nodeSelector"))
            for key, value in workload.pod_info.node_selector.items():
                if required.get(key, value) != value:
                    message = f"the pod selects {key}={value}, but RuntimeClass {name} requires {key}={required[key]}"
                    yield _set_by_class(context, workload, f"nodeSelector[{key}]", message)
            overhead = workload.spec.get("overhead")
            if overhead and _milli_values(overhead) != _milli_values(mapping(runtime.get("overhead")).get("podFixed")):
                message = f"the overhead of the pod differs from that of RuntimeClass {name}"
                yield _set_by_class(context, workload, "overhead", message)


def _set_by_class(context: CheckContext, workload: Workload, path: str, message: str) -> Diagnostic:
    fix = edit("remove this field, because the RuntimeClass sets it", workload.field(path), REMOVE)
    return rejected_pods(context, Diagnostic(workload, IMPOSSIBLE, workload.field(path), message, fix))


def _milli_values(resources: object) -> dict[str, int]:
    return {name: amount.milli_value() for name, amount in resource_list(resources).items()}


RULE = Rule("runtime-class-conflict", scope=RELEASE, check=check)
