# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pods of a priority class that does not exist.

KK plugin/pkg/admission/priority/admission.go (1.28 - 1.37): such a pod is forbidden.
"""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import IMPOSSIBLE, Finding
from ...api.objects import text
from ...scheduling.results.admission import BUILT_IN_PRIORITIES
from ..context import CheckContext
from ..rule import Check

RULE = "priority-class-missing"
FIX = "create the PriorityClass before, or name one that exists"


def _run(view: CheckContext) -> Iterator[Finding]:
    for member in view.having("priorityClassName"):
        name = text(member.spec.get("priorityClassName"))
        if name and name not in BUILT_IN_PRIORITIES and not view.finds("PriorityClass", "", name, "scheduling.k8s.io"):
            known = view.is_complete("PriorityClass")
            where = "there is no" if known else "the input has no"
            message = f"{where} PriorityClass {name}: without it the API server forbids the pods"
            field = member.field("priorityClassName")
            yield Finding.from_certainty(RULE, IMPOSSIBLE, member.subject, message, FIX, field, note=not known)


CHECK = Check(RULE, _run)
