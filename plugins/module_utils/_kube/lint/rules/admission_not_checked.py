# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The webhooks and admission policies that match the release, and whose response the gate cannot know."""

from __future__ import annotations

from ...api.cel import NO_RUNTIME
from ...api.findings import BLOCKED, CEL, CEL_RULE, WEBHOOK, Skipped
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import ask_the_server, first_and_more


def check(context: CheckContext) -> Diagnostics:
    if not context.has_admission:
        return
    from ..support.admission import POLICY, Target, run_admission  # Most runs need not load it.

    groups: dict[tuple[str, str, bool, bool], list[Target]] = {}
    for target, source, reason in dict.fromkeys(run_admission(context).unchecked):
        by_operator = isinstance(target, Workload) and not target.owner.is_built_in
        groups.setdefault((source, reason, isinstance(target, Workload), by_operator), []).append(target)
    for (source, reason, for_pods, by_operator), targets in groups.items():
        first, names = targets[0], first_and_more(targets)
        message = f"{source} is not checked for {f'the pods of {names}' if for_pods else names}: {reason}"
        subjects = tuple((each.owner if isinstance(each, Workload) else each).subject for each in targets)
        skipped = Skipped(WEBHOOK, subjects, source.removeprefix("the webhook "), for_pods, by_operator)
        if source.startswith(POLICY):
            skipped = skipped._replace(what=CEL if reason == NO_RUNTIME else CEL_RULE)
        field = first.ref.path if isinstance(first, Workload) else ""
        fix = "watch the events of its pods" if by_operator and reason != NO_RUNTIME else ask_the_server(reason)
        yield Diagnostic(first, BLOCKED, field, message, fix, note=True, skipped=skipped)


RULE = Rule("admission-not-checked", scope=RELEASE, check=check)
