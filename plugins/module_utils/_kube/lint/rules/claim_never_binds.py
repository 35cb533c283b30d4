# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A PersistentVolumeClaim that stays Pending."""

from __future__ import annotations

from ...api.findings import BLOCKED, DEAD, FRAGILE
from ...scheduling.cluster.storage import Claim
from ...scheduling.cluster.volume_controller import binding_failure, bypassed_scheduler, unsupported_mode
from ...scheduling.results.startup import waits_for_scheduler
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.claims import CLAIM, used_claims


def check(context: CheckContext) -> Diagnostics:
    used = list(used_claims(context))
    scheduled = {each.claim for each in used if not each.workload.pod_info.node_name}
    reported = set()
    for workload, field, _volume, claim in used:
        failure = binding_failure(context.storage, claim)
        certainty = BLOCKED if workload.replicas != 0 else FRAGILE
        if not failure and claim not in scheduled and waits_for_scheduler(context.storage, claim):
            failure = bypassed_scheduler(claim, workload.pod_info.node_name)
        message = f"claim {claim.name} never binds, so the pod stays Pending"
        if not (failure or _has_volume(context, claim)) and (failure := unsupported_mode(context.storage, claim)):
            certainty, message = FRAGILE, f"claim {claim.name} probably never binds, unless the driver is set up for it"
        if failure and (workload, failure) not in reported:
            reported.add((workload, failure))
            message += f": {failure.cause}"
            yield Diagnostic(workload, certainty, field, message, failure.fix)
    in_use = {each.claim for each in used}
    for obj in context.of_kind(CLAIM, ""):
        unused = context.storage.claims.get((obj.namespace, obj.name))
        if unused and unused not in in_use and (failure := binding_failure(context.storage, unused)):
            yield Diagnostic(obj, DEAD, "spec", f"the claim never binds: {failure.cause}", failure.fix)


def _has_volume(context: CheckContext, claim: Claim) -> bool:
    return bool(claim.volume) or any(each.satisfies(claim) for each in context.storage.volumes.values())


RULE = Rule("claim-never-binds", scope=RELEASE, check=check)
