# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A toleration whose tolerationSeconds is zero or negative."""

from __future__ import annotations

from ...api.findings import DEAD
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("tolerations"):
        for path, toleration in workload.indexed("tolerations"):
            if (seconds := toleration.get("tolerationSeconds")) is not None and seconds <= 0:
                message = "the pod is evicted immediately, as if it did not tolerate the taint"
                yield Diagnostic(workload, DEAD, f"{path}.tolerationSeconds", message, value=seconds)


RULE = Rule("toleration-without-time", scope=OBJECT, check=check, group=TRAP)
