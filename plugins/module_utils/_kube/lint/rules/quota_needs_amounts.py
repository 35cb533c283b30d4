# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A container without a request or limit that a ResourceQuota requires (Kubernetes podEvaluator.Constraints)."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import IMPOSSIBLE
from ...api.objects import text
from ...api.selectors import EVERYTHING
from ...api.versions import FeatureGates
from ...resources.requests import is_pod_level_set, pod_level_resources
from ...resources.resource_lists import REQUESTS, all_containers, resources_of
from ..framework.context import CheckContext
from ..framework.objects import Object
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.quotas import Quota, quotas
from ..support.rollouts import rejected_pods

COMPUTE_RESOURCES = frozenset(["cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"])


def check(context: CheckContext) -> Diagnostics:
    for quota in quotas(context):
        for workload in context.pods.select(quota.namespace, EVERYTHING):
            spec = context.admitted_spec(workload)
            missing = "; ".join(_missing(quota, spec, context.gates))
            if missing and quota.applies_to(context, workload):
                message = f"ResourceQuota {quota.name} rejects the pods: must specify {missing}"
                fix = "set them in the containers, or add a LimitRange with defaults to the namespace"
                note = not context.knows_limit_ranges(workload.namespace)
                yield rejected_pods(
                    context, Diagnostic(workload, IMPOSSIBLE, workload.field("containers"), message, fix, note)
                )


def _missing(quota: Quota, spec: Object, gates: FeatureGates) -> Iterator[str]:
    if is_pod_level_set(spec, gates) and not gates.has("quotas need what the pod level lacks"):
        return
    for name in sorted(COMPUTE_RESOURCES.intersection(quota.hard)):
        kind, _dot, resource = name.rpartition(".")
        if resource in pod_level_resources(spec, kind or REQUESTS, gates):
            continue
        if lacking := [each for each in all_containers(spec) if resource not in resources_of(each, kind or REQUESTS)]:
            yield f"{name} for {', '.join(text(container.get('name')) for container in lacking)}"


RULE = Rule("quota-needs-amounts", scope=RELEASE, check=check)
