# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A manifest that no longer sets `spec.replicas`, so that the API server restores the default of 1.

Source: Kubernetes documentation, "Migrating Deployments and StatefulSets to horizontal autoscaling" (1.37).
"""

from __future__ import annotations

from ...api.apply_methods import MANIFEST, resets_replicas
from ...api.edits import Edit, either
from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import field_at, int_or_default
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import keep_replicas


def check(context: CheckContext) -> Diagnostics:
    for obj in context.of_kind("Deployment", "apps") + context.of_kind("StatefulSet", "apps"):
        stored = context.stored(obj) or {}
        count = int_or_default(field_at(stored, "spec.replicas"))
        if obj.spec.get("replicas") is not None or count <= 1:
            continue
        method = context.method_of(obj)
        if resets_replicas(method, stored):
            message = f"the previous manifest set the replicas, so {method.tool} scales down from {count} to 1"
            fix = either(Edit("set spec.replicas", {"spec.replicas": count}), f"first {keep_replicas(context, obj)}")
            yield Diagnostic(obj, BLOCKED if method.tool == MANIFEST.tool else FRAGILE, "spec.replicas", message, fix)


RULE = Rule("replicas-reset", scope=RELEASE, check=check)
