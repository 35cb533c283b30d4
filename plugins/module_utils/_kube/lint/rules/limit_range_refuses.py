# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod or claim that violates a LimitRange of its namespace."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import IMPOSSIBLE
from ...api.objects import field_at
from ...resources.limit_ranges import CLAIM, Amounts, claim_violations, defaults_below_requests, violations
from ...resources.resource_lists import quantities
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, indexed, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.rollouts import rejected_pods

REQUESTS = "spec.resources.requests"


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        if context.admitted_pod(workload) or not (ranges := context.limit_ranges.get(workload.namespace)):
            continue
        errors = violations(context.admitted_spec(workload), ranges, context.gates)
        if errors := errors or list(defaults_below_requests(workload.spec, ranges)):
            names = ", ".join(each.name for each in ranges)
            message = f"LimitRange {names} rejects the pods: {'; '.join(dict.fromkeys(errors))}"
            fix = "adjust the requests and limits, or the LimitRange"
            yield rejected_pods(context, Diagnostic(workload, IMPOSSIBLE, workload.field("containers"), message, fix))
    yield from _check_claims(context)


def _check_claims(context: CheckContext) -> Diagnostics:
    if not context.limit_ranges:
        return
    for obj, field, claim in _changed_claims(context):
        ranges, requests = context.limit_ranges.get(obj.namespace, []), _requests(context, claim)
        if requests and (errors := list(claim_violations(requests, ranges))):
            names = ", ".join(each.name for each in ranges)
            message = f"LimitRange {names} rejects the claim: {'; '.join(dict.fromkeys(errors))}"
            yield Diagnostic(obj, IMPOSSIBLE, field, message, "adjust the size, or the LimitRange")


def _changed_claims(context: CheckContext) -> Iterator[tuple[InputObject, str, Object]]:
    """Yield the claims that are new or resized, and the templates from which a StatefulSet creates a claim."""
    for obj in context.of_kind(CLAIM, ""):
        if _requests(context, obj.value) != _requests(context, context.stored(obj) or {}):
            yield obj, REQUESTS, obj.value
    known = context.after_apply(CLAIM)
    for workload in context.workloads:
        if workload.kind != "StatefulSet" or not workload.replicas or context.updates.keeps_pods(workload.ref):
            continue
        last = f"{workload.name}-{workload.ordinals(workload.replicas)[-1]}"
        for path, template in indexed(workload.owner.spec, "volumeClaimTemplates", "spec"):
            if (workload.namespace, f"{name_of(template)}-{last}") not in known:
                yield workload.owner, f"{path}.{REQUESTS}", template


def _requests(context: CheckContext, claim: Object) -> Amounts:
    requests = field_at(claim, REQUESTS)
    is_valid = requests and context.has_valid_types({"spec": {"resources": {"requests": requests}}}, CLAIM)
    return quantities(requests) if is_valid else {}


RULE = Rule("limit-range-refuses", scope=RELEASE, check=check)
