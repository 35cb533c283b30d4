# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Required anti-affinity with an empty selector."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule
from ..support.selectors import is_empty


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("affinity"):
        for term in workload.pod_terms("podAntiAffinity"):
            if term.required and is_empty(term.value.get("labelSelector")):
                message = "an empty labelSelector matches all pods of the namespaces, so none can share the domain"
                yield Diagnostic(workload, FRAGILE, f"{term.field}.labelSelector", message, value={})


RULE = Rule("everything-repels", scope=OBJECT, check=check, group=TRAP)
