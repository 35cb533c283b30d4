# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Node whose resources do not include `pods`."""

from __future__ import annotations

from ...api.findings import IMPOSSIBLE
from ...api.objects import mapping
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for node in (obj for obj in context.decoded_objects if obj.kind == "Node" and not obj.group):
        status = mapping(node.value.get("status"))
        name = "capacity" if status.get("allocatable") is None else "allocatable"
        if status.get(name) is not None and "pods" not in status[name]:
            message = 'the resource "pods" is missing, so scheduling on this node fails with "Too many pods"'
            yield Diagnostic(node, IMPOSSIBLE, f"status.{name}", message, value=status[name])


RULE = Rule("node-without-pods", scope=OBJECT, check=check, group=TRAP)
