# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A toleration without operator and value. The operator defaults to Equal."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("tolerations"):
        for path, toleration in workload.indexed("tolerations"):
            if not toleration.get("operator") and not toleration.get("value"):
                message = 'this matches only taints with an empty value; set the operator "Exists" to match any value'
                yield Diagnostic(workload, FRAGILE, path, message, value=dict(toleration))


RULE = Rule("toleration-of-empty-value", scope=OBJECT, check=check, group=TRAP)
