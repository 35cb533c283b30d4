# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler whose target does not exist."""

from __future__ import annotations

from ...api.findings import DEAD
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import SCALABLE_KINDS, autoscalers
from ..support.messages import did_you_mean, not_found, similar_name


def check(context: CheckContext) -> Diagnostics:
    for obj, _minimum, _maximum, target in autoscalers(context):
        kind, namespace, name = target
        if kind not in SCALABLE_KINDS or target in context.by_key or context.exists(*target):
            continue
        similar, certain = similar_name(name, context.names(kind, namespace)), context.knows_all(kind)
        if similar != name:  # Otherwise the target is malformed, which validation reports.
            message = f"{not_found(*target, certain)}, so the autoscaler has no target{did_you_mean(similar)}"
            fix = "correct spec.scaleTargetRef"
            yield Diagnostic(obj, DEAD, "spec.scaleTargetRef.name", message, fix, note=not certain)


RULE = Rule("autoscaler-without-target", scope=RELEASE, check=check)
