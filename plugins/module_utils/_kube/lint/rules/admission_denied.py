# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An object or pod that a ValidatingAdmissionPolicy denies or warns about. The messages are kube-apiserver's."""

from __future__ import annotations

from ...api.findings import BLOCKED, FRAGILE
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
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
