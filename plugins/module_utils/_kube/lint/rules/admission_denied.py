# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that the API server denies in a dry run, or an object or pod that a ValidatingAdmissionPolicy objects to."""

from __future__ import annotations

from ...api.findings import BLOCKED, FRAGILE
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.rollouts import rejected_pods

_AS_USER = "The pod was sent as you, not as its controller, and a policy can treat the two differently"


def check(context: CheckContext) -> Diagnostics:
    yield from _denied_in_dry_run(context)
    yield from _predicted(context)


def _denied_in_dry_run(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        answer = context.pod_answers.get(workload.key)
        if not (answer and answer.denial and workload.owner.is_built_in):
            continue
        message = f"the API server denies its pods: {answer.denial}"
        if not answer.is_impersonated:
            message = f"{message.rstrip('.')}. {_AS_USER}"
        fix = "change the manifest, or the policy that denies the pods"
        if "failed calling webhook" in answer.denial:
            fix = "repair the webhook"
        certainty = FRAGILE if workload.replicas == 0 else BLOCKED
        yield rejected_pods(context, Diagnostic(workload, certainty, workload.ref.path, message, fix))


def _predicted(context: CheckContext) -> Diagnostics:
    """The messages are kube-apiserver's."""
    if not context.has_admission:
        return
    from ..support.admission import POLICY, run_admission  # Most runs need not load it.

    files = {each.subject.name: each.subject.file for each in context.of_kind(POLICY)}
    reported = set()
    for target, policy, binding, denies, message, doubts in run_admission(context).violations:
        is_pod = isinstance(target, Workload)
        if (key := (id(target.document), policy, binding, message)) in reported:  # both a workload and its pods
            continue
        reported.add(key)
        verb = ("denies" if denies else "warns about") + (" its pods" if is_pod else " it")
        condition = f" (if {' and '.join(dict.fromkeys(doubts))})" if doubts else ""
        text = f"{POLICY} '{policy}' with binding '{binding}' {verb}: {message}{condition}"
        field, is_certain = "", denies and not doubts
        if isinstance(target, Workload):
            field, is_certain = target.ref.path, is_certain and not context.updates.keeps_pods(target.ref)
        fix = f"change the manifest; to see the rule, run kubectl get validatingadmissionpolicy {policy} -o yaml"
        if policy in files:
            fix = f"change the manifest, or the policy in {files[policy]}"
        yield Diagnostic(target, BLOCKED if is_certain else FRAGILE, field, text, fix)


RULE = Rule("admission-denied", scope=RELEASE, check=check)
