# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Objects of a namespace that neither the input nor the cluster has."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import BLOCKED, Finding
from ..context import CheckContext
from ..objects import InputObject
from ..rule import Check

RULE = "namespace-missing"
FIX = "add a Namespace to the input, or correct metadata.namespace"
ALWAYS_THERE = frozenset(["", "default", "kube-node-lease", "kube-public", "kube-system"])


def _run(view: CheckContext) -> Iterator[Finding]:
    if not view.is_complete("Namespace"):
        return
    found: dict[str, list[InputObject]] = {}
    for entry in view.entries:
        found.setdefault(entry.namespace, []).append(entry)
    for name, entries in found.items():
        if name in ALWAYS_THERE or view.finds("Namespace", "", name):
            continue
        entry, count = entries[0], len(entries)
        objects = "this object" if count == 1 else f"this object and {count - 1} more of the input"
        message = f"there is no namespace {name}: the API server refuses {objects}"
        yield Finding.from_certainty(RULE, BLOCKED, entry.subject, message, FIX, "metadata.namespace")


CHECK = Check(RULE, _run)
