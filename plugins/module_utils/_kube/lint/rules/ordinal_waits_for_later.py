# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A StatefulSet whose first pod requires affinity to a later one (Kubernetes pkg/controller/statefulset)."""

from __future__ import annotations

from ...api.edits import Edit, either
from ...api.findings import BLOCKED
from ...api.selectors import Selector, selects
from ..framework.context import CheckContext
from ..framework.objects import POD_INDEX, POD_NAME, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.selectors import affinity_selectors

MAX_ORDINALS = 1000
FIX = either(
    Edit("set spec.podManagementPolicy to Parallel", {"spec.podManagementPolicy": "Parallel"}),
    "select a pod that starts earlier",
)


def check(context: CheckContext) -> Diagnostics:
    for workload in (each for each in context.workloads_with("affinity") if each.is_ordered):
        for term, selector, namespaces in affinity_selectors(context, workload, "podAffinity"):
            if not term.required or workload.namespace not in namespaces or context.may_be_running(workload):
                continue
            later = _later_pod(workload, selector)
            if later and not any(_matches_other_pod(context, workload, each, selector) for each in namespaces):
                message = f"the first pod requires affinity to {later}, which is created only after the first is ready"
                fix = FIX
                yield Diagnostic(
                    workload, BLOCKED, term.field, message, fix, note=not context.knows_all("Pod", workload.namespace)
                )


def _later_pod(workload: Workload, selector: Selector) -> str:
    """Return the name of the earliest matching pod, unless it is the first pod of the StatefulSet."""
    if any(requirement.key in (POD_INDEX, POD_NAME) for requirement in selector or ()):
        for index, ordinal in enumerate(workload.ordinals(min(workload.replicas or 0, MAX_ORDINALS))):
            name = f"{workload.name}-{ordinal}"
            if selects(selector, {**workload.labels, POD_NAME: name, POD_INDEX: str(ordinal)}):
                return name if index else ""
    return ""


def _matches_other_pod(context: CheckContext, workload: Workload, namespace: str, selector: Selector) -> bool:
    in_manifests = any(other is not workload for other in context.select(namespace, selector))
    return in_manifests or bool(context.existing_pods.select(namespace, selector))


RULE = Rule("ordinal-waits-for-later", scope=RELEASE, check=check)
