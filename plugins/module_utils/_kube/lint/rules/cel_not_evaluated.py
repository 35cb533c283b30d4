# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CEL rules of CRDs and custom resources. The gate names those that it has not evaluated."""

from __future__ import annotations

from textwrap import shorten

from ...._base.text import plural
from ...api.cel import NO_RUNTIME
from ...api.findings import BLOCKED, CEL, CEL_RULE, Skipped
from ..framework.context import CheckContext
from ..framework.objects import InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import ask_the_server, first_and_more

MAX_RULES = 3
MAX_LENGTH = 80


def check(context: CheckContext) -> Diagnostics:
    by_kind: dict[tuple[str, str, str], tuple[list[InputObject], dict[str, str]]] = {}
    for obj, result in context.custom_results:
        if result.errors:
            continue
        for rule in result.rules:
            objects, paths = by_kind.setdefault((obj.group, obj.kind, rule.reason), ([], {}))
            objects += [] if objects[-1:] == [obj] else [obj]
            paths.setdefault(rule.text, rule.path or "the object")
    for (_group, _kind, reason), (objects, paths) in by_kind.items():
        rules = [f'"{shorten(text, MAX_LENGTH)}" at {path}' for text, path in list(paths.items())[:MAX_RULES]]
        more = f", and {len(paths) - MAX_RULES} more" if len(paths) > MAX_RULES else ""
        count, owners = plural(len(paths), "CEL rule"), first_and_more(objects)
        message = f"{count} not evaluated for {owners} ({reason}): {', '.join(rules)}{more}"
        skipped = None
        if objects[0].is_built_in:  # The gate never compiles the rules of a CRD, with or without the runtime.
            message = f"{count} not compiled in {owners}"
        else:
            skipped = Skipped(CEL if reason == NO_RUNTIME else CEL_RULE, tuple(obj.subject for obj in objects))
        yield Diagnostic(objects[0], BLOCKED, "", message, ask_the_server(reason), note=True, skipped=skipped)


RULE = Rule("cel-not-evaluated", scope=RELEASE, check=check)
