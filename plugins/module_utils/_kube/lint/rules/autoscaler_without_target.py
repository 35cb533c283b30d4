# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler of something that the input does not have."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import DEAD, Finding
from ..context import CheckContext
from ..rule import Check
from ..support.autoscalers import autoscalers
from ..support.budgets import SCALED
from ..support.near_matches import close_name

RULE = "autoscaler-without-target"
FIX = "make spec.scaleTargetRef name the workload that is meant"


def _run(view: CheckContext) -> Iterator[Finding]:
    for each in autoscalers(view):
        kind, namespace, name = each.target
        if kind not in SCALED or view.workload(kind, namespace, name) or view.finds(kind, namespace, name):
            continue
        near = close_name(name, view.names(kind, namespace))
        if near == name:  # it is there, and refused
            continue
        known = view.knows(kind)
        hint = f"; there is {kind} {near}" if near else ""
        where = "there is no" if known else "the input has no"
        message = f"{where} {kind} {name} in {namespace}: nothing is scaled{hint}"
        yield Finding.from_certainty(
            RULE, DEAD, each.entry.subject, message, FIX, "spec.scaleTargetRef.name", note=not known
        )


CHECK = Check(RULE, _run)
