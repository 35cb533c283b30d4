# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A manifest that no longer sets `spec.replicas`, so that the API server restores the default of 1.

Source: Kubernetes documentation, "Migrating Deployments and StatefulSets to horizontal autoscaling" (1.37).
"""

from __future__ import annotations

from ...api.edits import Edit, either
from ...api.findings import FRAGILE
from ...api.objects import field_at
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import keep_replicas, resets_replicas


def check(context: CheckContext) -> Diagnostics:
    for obj in context.of_kind("Deployment", "apps") + context.of_kind("StatefulSet", "apps"):
        if obj.spec.get("replicas") is None and resets_replicas(context, obj):
            count, tool = field_at(context.stored(obj), "spec.replicas"), context.method_of(obj).tool
            message = f"the previous manifest set the replicas, so {tool} scales down from {count} to 1"
            fix = either(Edit("set spec.replicas", {"spec.replicas": count}), f"first {keep_replicas(context, obj)}")
            yield Diagnostic(obj, FRAGILE, "spec.replicas", message, fix)


RULE = Rule("replicas-reset", scope=RELEASE, check=check)
