# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A manifest that changes a field which another field manager owns, so that server-side apply rejects it.

Source: sigs.k8s.io/structured-merge-diff 6 `merge/update.go`; KEP-555.
"""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ...api.apply_methods import MANIFEST, is_applier
from ...api.edits import REMOVE, Edit, edit, either
from ...api.findings import BLOCKED
from ...api.managers import MANAGERS, managers_of, owned_values
from ...api.objects import field_at, items, mapping
from ...api.quantity import QuantityError, parse_quantity
from ...api.snapshot_fields import prune_object
from ...scheduling.cluster.updates import is_recreated
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import is_left_alone


def check(context: CheckContext) -> Diagnostics:
    if not context.snapshot:
        return
    for obj in context.by_identity.values():
        method, stored = context.method_of(obj), context.stored(obj)
        if stored is None or method.forces_conflicts or not method.server_side or is_recreated(obj.value):
            continue
        if stored.get("apiVersion") != obj.value.get("apiVersion") or is_left_alone(context, obj):
            continue
        is_pruned = MANAGERS in mapping(field_at(stored, "metadata.annotations"))
        manifest = prune_object(obj.value) if is_pruned else obj.value
        for manager in (each for each in managers_of(stored) if not is_applier(each, method)):
            through = f' with subresource "{manager.subresource}"' if manager.subresource else ""
            message = f'{method.tool} fails: conflict with the field manager "{manager.name}"{through}'
            for field, new, old in owned_values(manager.fields, manifest, stored):
                if _differs(new, old) or (field.endswith(".nodeSelector") and new != old):  # It has no defaults.
                    removal = Edit("remove the field", {field: REMOVE})
                    force = "force_conflicts: true" if method.tool == MANIFEST.tool else "--force-conflicts"
                    fix = either(removal, f"set the value that the cluster has; {force} overwrites it")
                    if field == "spec.replicas":
                        fix = edit(f"remove {field} from the manifest, which keeps the {old} replicas", field, REMOVE)
                    yield Diagnostic(obj, BLOCKED, field, message, fix)


def _differs(new: Any, old: Any) -> bool:
    """Return whether a value is certain to change. The stored one also has defaults."""
    if isinstance(new, dict):
        return any(_differs(each, mapping(old).get(name)) for name, each in new.items())
    if isinstance(new, list):
        return len(new) != len(items(old)) or any(map(_differs, new, items(old)))
    if new == old or (old is None and not new) or new is None:
        return False
    with suppress(QuantityError):
        return parse_quantity(new) != parse_quantity(old)
    return True


RULE = Rule("apply-conflict", scope=RELEASE, check=check)
