# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A toleration without operator and value. The operator defaults to Equal."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...api.objects import text
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule

# Kubernetes and kubeadm set these taints without a value.
VALUELESS = ("node-role.kubernetes.io/", "node.kubernetes.io/")


def check(context: CheckContext) -> Diagnostics:
    taints = [taint for node in context.cluster.nodes for taint in node.taints] if context.cluster else []
    known, with_value = {taint.key for taint in taints}, {taint.key for taint in taints if taint.value}
    for workload in context.decoded_with("tolerations"):
        for path, toleration in workload.indexed("tolerations"):
            key = text(toleration.get("key"))
            works = key not in with_value if key in known else key.startswith(VALUELESS)
            if not (works or toleration.get("operator") or toleration.get("value")):
                message = 'this matches only taints with an empty value; set the operator "Exists" to match any value'
                yield Diagnostic(workload, FRAGILE, path, message, value=dict(toleration))


RULE = Rule("toleration-of-empty-value", scope=OBJECT, check=check, group=TRAP)
