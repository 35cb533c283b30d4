# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CEL rules of CRDs and custom resources. The gate has no CEL interpreter, so it names them."""

from __future__ import annotations

from textwrap import shorten

from ...api.findings import BLOCKED
from ..framework.context import CheckContext
from ..framework.objects import InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more, plural

MAX_RULES = 3
MAX_LENGTH = 80


def check(context: CheckContext) -> Diagnostics:
    by_kind: dict[tuple[str, str], tuple[list[InputObject], dict[str, str]]] = {}
    for obj, result in context.custom_results:
        if result.rules and not result.errors:
            objects, paths = by_kind.setdefault((obj.group, obj.kind), ([], {}))
            objects.append(obj)
            for rule in result.rules:
                paths.setdefault(rule.text, rule.path or "the object")
    for objects, paths in by_kind.values():
        rules = [f'"{shorten(text, MAX_LENGTH)}" at {path}' for text, path in list(paths.items())[:MAX_RULES]]
        more = f", and {len(paths) - MAX_RULES} more" if len(paths) > MAX_RULES else ""
        count, owners = plural(len(paths), "CEL rule"), first_and_more(objects)
        message = f"{count} not evaluated for {owners}: {', '.join(rules)}{more}"
        if objects[0].is_built_in:
            message = f"{count} not compiled in {owners}"
        fix = "ask the API server: use state: present in check mode, or kubectl apply --dry-run=server"
        yield Diagnostic(objects[0], BLOCKED, "", message, fix, note=True)


RULE = Rule("cel-not-evaluated", scope=RELEASE, check=check)
