# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Node that has labels, but not the hostname label."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...api.objects import HOSTNAME
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for obj in context.decoded_objects:
        if obj.kind == "Node" and not obj.group and (labels := obj.metadata.get("labels")) and HOSTNAME not in labels:
            message = f"the label {HOSTNAME} is missing, so pod affinity and topology spread by host exclude this node"
            yield Diagnostic(obj, FRAGILE, "metadata.labels", message)


RULE = Rule("node-without-hostname", scope=OBJECT, check=check, group=TRAP)
