# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A toleration that matches every taint."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("tolerations"):
        for path, toleration in workload.indexed("tolerations"):
            if toleration.get("operator") == "Exists" and not toleration.get("key") and not toleration.get("effect"):
                message = "the pod tolerates every taint, so it can land and stay on cordoned or unhealthy nodes"
                yield Diagnostic(workload, FRAGILE, path, message, value=dict(toleration))


RULE = Rule("tolerates-everything", scope=OBJECT, check=check, group=TRAP)
