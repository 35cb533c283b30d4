# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A container without a request or limit that a ResourceQuota requires (Kubernetes podEvaluator.Constraints)."""

from __future__ import annotations

from ...api.findings import IMPOSSIBLE
from ...api.selectors import EVERYTHING
from ...resources.quota_usage import missing_amounts
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.quotas import quotas
from ..support.rollouts import rejected_pods


def check(context: CheckContext) -> Diagnostics:
    for quota in quotas(context):
        for workload in context.pods.select(quota.namespace, EVERYTHING):
            spec = context.created_spec(workload)
            missing = "; ".join(missing_amounts(quota, spec, context.gates))
            if missing and quota.applies_to(spec, context.gates):
                message = f"ResourceQuota {quota.name} rejects the pods: must specify {missing}"
                fix = "set them in the containers, or add a LimitRange with defaults to the namespace"
                note = not context.knows_limit_ranges(workload.namespace)
                yield rejected_pods(
                    context, Diagnostic(workload, IMPOSSIBLE, workload.field("containers"), message, fix, note)
                )


RULE = Rule("quota-needs-amounts", scope=RELEASE, check=check)
