# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the way of applying means for an object, and the advice that depends on it."""

from __future__ import annotations

from ...api.applied_fields import applied_fields
from ...api.apply_methods import is_applier
from ...api.edits import edit, either
from ...api.managers import managers_of
from ...api.objects import field_at
from ...scheduling.simulation.rollout_limits import NO_DAEMON_SURGE, RECREATE
from ..framework.context import CheckContext
from ..framework.objects import InputObject

STRATEGIES = {"Deployment": ("spec.strategy", "Recreate"), "StatefulSet": ("spec.updateStrategy", "OnDelete")}
_HAND_OVER = (
    "let another field manager own it (kubectl apply --server-side --field-manager=handover, with a manifest that has"
    " only the name and the current spec.replicas)"
)


def is_left_alone(context: CheckContext, obj: InputObject) -> bool:
    """Return whether the tool never updates the stored object, as Helm does with the directory `crds` of a chart."""
    if obj.kind != "CustomResourceDefinition" or context.stored(obj) is None or context.method_of(obj).annotates:
        return False
    directories = str(obj.document.source["file"]).split("/")[:-1]
    return (
        context.method_of(obj).manager.startswith("helm") and "crds" in directories and "templates" not in directories
    )


def keeps_rolling_update(context: CheckContext, obj: InputObject) -> bool:
    """Return whether the stored `rollingUpdate` stays if the manifest omits it, because the API server has set it."""
    path, method, stored = f"{STRATEGIES[obj.kind][0]}.rollingUpdate", context.method_of(obj), context.stored(obj)
    if field_at(stored, path) is None:
        return False
    managers = managers_of(stored)
    if method.server_side:
        return bool(managers) and not any(is_applier(each, method) and each.owns(path) for each in managers)
    if obj.kind == "Deployment":  # A three-way patch replaces its strategy as a whole (retainKeys).
        return False
    applied = applied_fields(stored or {})
    return applied is not None and method.annotates and field_at(applied, path) is None


def stop_before_start(context: CheckContext, obj: InputObject) -> str:
    """Return how to make a workload stop its old pods first. Server-side apply can reject a change to Recreate."""
    may_exist = context.stored(obj) is None and not context.is_complete(obj.kind)
    if obj.kind == "Deployment" and (
        keeps_rolling_update(context, obj) or (may_exist and context.method_of(obj).server_side)
    ):
        field, limits = "spec.strategy.rollingUpdate", {"maxSurge": 0, "maxUnavailable": "100%"}
        return edit(f"set {field} to maxSurge: 0 and maxUnavailable: 100%", field, limits)
    if obj.kind == "Deployment":
        return either(RECREATE)
    return either(NO_DAEMON_SURGE)


def keep_replicas(context: CheckContext, obj: InputObject) -> str:
    """Return the step after which `spec.replicas` can be removed without a change of the number of pods."""
    method = context.method_of(obj)
    if method.server_side:
        return _HAND_OVER
    if not method.annotates:
        return "expect 1 pod until it is scaled up again"
    name = f"{obj.kind.lower()}/{obj.name} -n {obj.namespace}"
    return f"delete it from the last applied configuration (kubectl apply edit-last-applied {name})"


def remove_replicas(context: CheckContext, obj: InputObject) -> str:
    """Return how to leave the replicas to an autoscaler. A plain removal can scale a running workload down to 1."""
    method, stored = context.method_of(obj), context.stored(obj)
    is_owned_by_others = any(
        each.owns("spec.replicas") and not is_applier(each, method) for each in managers_of(stored)
    )
    if (stored is None and context.is_complete(obj.kind)) or (method.server_side and is_owned_by_others):
        return "remove spec.replicas from the manifest"
    condition = "" if stored else "if the workload runs, "
    return f"remove spec.replicas from the manifest; {condition}first {keep_replicas(context, obj)}"
