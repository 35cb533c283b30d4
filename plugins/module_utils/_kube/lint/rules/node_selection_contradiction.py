# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A required node affinity term that contradicts itself or the nodeSelector."""

from __future__ import annotations

from ...api.findings import DEAD, IMPOSSIBLE
from ...api.objects import mapping, mappings
from ..framework.context import CheckContext
from ..framework.objects import Object
from ..framework.rule import OBJECT, Diagnostic, Diagnostics, Rule
from ..support.contradictions import conflicting_keys, is_satisfiable


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads_and_patches_with("affinity"):
        selector = mapping(workload.spec.get("nodeSelector"))
        conflicts = {term.field: _conflicts(selector, term.value) for term in workload.node_terms() if term.required}
        certainty, effect = (IMPOSSIBLE, "no node fits") if all(conflicts.values()) else (DEAD, "it never matches")
        for field, keys in conflicts.items():
            if keys:
                other = "nodeSelector" if selector.keys() & keys else "itself"
                message = f"the term contradicts {other} on {', '.join(keys)}, so {effect}"
                fix = "remove or correct one of the conflicting requirements"
                yield Diagnostic(workload, certainty, field, message, fix, value=keys)


def _conflicts(node_selector: Object, term: Object) -> list[str]:
    fields = [] if is_satisfiable(mappings(term.get("matchFields"))) else ["metadata.name"]
    return conflicting_keys(node_selector, term) or fields


RULE = Rule("node-selection-contradiction", scope=OBJECT, check=check)
