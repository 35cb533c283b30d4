# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Objects in a namespace that does not exist, or is being deleted."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.objects import field_at
from ..framework.context import CheckContext
from ..framework.objects import InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more

BUILT_IN = ("default", "kube-node-lease", "kube-public", "kube-system")


def check(context: CheckContext) -> Diagnostics:
    by_namespace: dict[str, list[InputObject]] = {}
    if context.is_complete("Namespace"):
        for obj in context.objects:
            by_namespace.setdefault(obj.namespace, []).append(obj)
    for name, objects in by_namespace.items():
        if name and name not in BUILT_IN and not context.exists("Namespace", "", name):
            namespaced = [obj for obj in objects if obj.is_built_in or context.catalog.crd_of(obj.value)]
            rejected = namespaced or objects
            message = f"Namespace {name} does not exist, so the API server rejects {first_and_more(rejected)}"
            message += "" if namespaced else ", unless its CRD has the scope Cluster"
            fix = "add the Namespace, or correct metadata.namespace"
            yield Diagnostic(rejected[0], BLOCKED, "metadata.namespace", message, fix, note=not namespaced)
    yield from _check_terminating(context)


def _check_terminating(context: CheckContext) -> Diagnostics:
    """Follow the admission plugin NamespaceLifecycle. A manifest of the Namespace does not stop its deletion."""
    for (_scope, name), namespace in context.existing("Namespace").items():
        if field_at(namespace, "metadata.deletionTimestamp") or field_at(namespace, "status.phase") == "Terminating":
            objects = [obj for obj in context.objects if obj.namespace == name and obj.is_built_in]
            if name and objects:
                message = f"Namespace {name} is being terminated, which rejects or deletes {first_and_more(objects)}"
                fix = "wait until the Namespace is gone, and create it again"
                yield Diagnostic(objects[0], BLOCKED, "metadata.namespace", message, fix)


RULE = Rule("namespace-missing", scope=RELEASE, check=check)
