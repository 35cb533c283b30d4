# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An affinity term or spread constraint without a labelSelector. The message is kube-apiserver's."""

from __future__ import annotations

from ...api.findings import DEAD, IMPOSSIBLE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    message = "a null labelSelector results in matching no pod"
    for workload in context.decoded_with("affinity", "topologySpreadConstraints"):
        for path, constraint in workload.indexed("topologySpreadConstraints"):
            if constraint.get("labelSelector") is None:
                yield Diagnostic(workload, DEAD, f"{path}.labelSelector", message)
        for kind, if_required in (("podAffinity", IMPOSSIBLE), ("podAntiAffinity", DEAD)):
            for path, term, required in workload.pod_terms(kind):
                if term.get("labelSelector") is None:
                    yield Diagnostic(workload, if_required if required else DEAD, f"{path}.labelSelector", message)


RULE = Rule("null-selector", scope=OBJECT, check=check, group=TRAP)
