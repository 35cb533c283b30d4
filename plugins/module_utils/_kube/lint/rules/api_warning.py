# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warnings of kube-apiserver that no other rule reports, in its words."""

from __future__ import annotations

from ...api.findings import FRAGILE, STYLE
from ...validation.server_warnings.kinds import object_warnings
from ...validation.server_warnings.pods import pod_warnings
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, Diagnostic, Diagnostics, Rule

FIX = "correct or remove the field"


def check(context: CheckContext) -> Diagnostics:
    for obj in context.objects:
        if not obj.is_built_in:
            continue
        for field, message in object_warnings(obj.value, context.gates):
            yield Diagnostic(obj, FRAGILE, field, message, FIX)
    for obj, result in context.custom_results:
        for field, message in result.warnings:  # Those of a CRD concern its authors, not its users.
            if field != "metadata.finalizers":  # The controller dictates that name, and ignores any other.
                yield Diagnostic(obj, STYLE if obj.is_built_in else FRAGILE, field, message, FIX)
    for workload in context.workloads:
        for field, message in dict.fromkeys(pod_warnings(workload.ref, context.gates)):
            yield Diagnostic(workload, FRAGILE, field, message, FIX)


RULE = Rule("api-warning", scope=OBJECT, check=check)
