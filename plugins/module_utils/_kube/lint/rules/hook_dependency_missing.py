# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Helm hook whose pod needs an object of the chart that does not exist while the hook runs.

Helm 3 runs the hooks of an event by weight, then by name, and waits for each Job and Pod (pkg/action/hooks.go).
"""

from __future__ import annotations

from typing import Optional

from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import mapping, text
from ...api.selectors import parse_int64
from ..framework.context import CheckContext
from ..framework.objects import Identity, InputObject, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.configuration import required_references

FIX = "make it a hook of the same event with a lower helm.sh/hook-weight, or run the hook at another event"
PLACEHOLDER = "release-name"  # of `helm template`; the real name is unknown
FIRST_AND_LAST_NAME = ("0", "z" * 53)


def check(context: CheckContext) -> Diagnostics:
    hooks = [each for each in context.workloads if each.kind in ("Job", "Pod") and _events(each.owner)]
    if not hooks:
        return
    copies: dict[Identity, list[InputObject]] = {}  # Charts often have an object both as a hook and as a resource.
    for obj in context.objects:
        copies.setdefault(obj.identity, []).append(obj)
    is_upgrade = any(context.stored(workload.owner) for workload in context.workloads if not _events(workload.owner))
    for hook in hooks:
        for identity, field in _dependencies(hook).items():
            if identity in copies and (problem := _problem(context, hook.owner, copies[identity], is_upgrade)):
                certainty, message = problem
                yield Diagnostic(hook, certainty, field, message, FIX)


def _problem(
    context: CheckContext, hook: InputObject, copies: list[InputObject], is_upgrade: bool
) -> Optional[tuple[str, str]]:
    """Return the certainty and the message if the hook runs while no copy of the object exists."""
    obj, command = copies[0], "upgrade" if is_upgrade else "install"
    before, after = f"pre-{command}", f"post-{command}"
    events = {event for event in _events(hook) if not any(_precedes(each, hook, event) for each in copies)}
    if any(before in _events(each) or not _events(each) for each in copies):
        events.discard(after)
    is_new = not context.stored(obj) and (not is_upgrade or context.is_complete(obj.kind))
    for event in (before, after):
        if is_new and event in events:
            if any(_precedes(each, hook, event, name) for each in copies for name in FIRST_AND_LAST_NAME):
                reason = f"this {event} hook needs {obj}, and hooks of equal weight run in the order of their names"
                return FRAGILE, f"helm {command} hangs with some release names: {reason}"
            return BLOCKED, f"helm {command} hangs: this {event} hook needs {obj}, which Helm creates later"
    if "post-delete" in events and not _events(obj) and _annotation(obj, "resource-policy") != "keep":
        return FRAGILE, f"helm uninstall hangs: this post-delete hook needs {obj}, which Helm has deleted by then"
    return None


def _dependencies(hook: Workload) -> dict[Identity, str]:
    """Return the objects without which the pod does not start, and the field that refers to each."""
    named = [(each.kind, each.name, f"{each.path}.{each.name_field}") for each in required_references(hook)]
    for path, volume in hook.indexed("volumes"):
        claim = text(mapping(volume.get("persistentVolumeClaim")).get("claimName"))
        named.append(("PersistentVolumeClaim", claim, f"{path}.persistentVolumeClaim.claimName"))
    if (account := text(hook.spec.get("serviceAccountName") or hook.spec.get("serviceAccount"))) != "default":
        named.append(("ServiceAccount", account, hook.field("serviceAccountName")))
    fields = {("", kind, hook.namespace, name): field for kind, name, field in named if name}
    if priority := text(hook.spec.get("priorityClassName")):
        fields["scheduling.k8s.io", "PriorityClass", "", priority] = hook.field("priorityClassName")
    return fields


def _precedes(obj: InputObject, hook: InputObject, event: str, release: str = PLACEHOLDER) -> bool:
    """Return whether the object is an earlier hook. With the same weight and name, workloads come last."""
    own, other = (
        (parse_int64(_annotation(each, "hook-weight")) or 0, each.name.replace(PLACEHOLDER, release))
        for each in (obj, hook)
    )
    return event in _events(obj) and own <= other


def _events(obj: InputObject) -> set[str]:
    return set(_annotation(obj, "hook").lower().replace(",", " ").split())


def _annotation(obj: InputObject, name: str) -> str:
    return text(mapping(obj.metadata.get("annotations")).get(f"helm.sh/{name}"))


RULE = Rule("hook-dependency-missing", scope=RELEASE, check=check)
