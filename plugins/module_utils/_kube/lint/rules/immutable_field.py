# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An update that changes an immutable field. The messages are kube-apiserver's."""

from __future__ import annotations

from typing import Optional

from ...api.apply_methods import HOOKS
from ...api.findings import BLOCKED
from ...api.objects import field_at, string_map, text
from ...scheduling.cluster.updates import is_recreated
from ...validation.updates.kinds import update_rejections
from ...validation.updates.storage import SIZE, is_expansion
from ..framework.context import ByName, CheckContext
from ..framework.objects import InputObject, Object
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.configuration import without_values

ALTERNATIVES = {
    "CustomResourceDefinition": "migrate its resources first; deleting a CRD deletes them all",
    "PersistentVolume": "create another volume",
    "PersistentVolumeClaim": "copy the data to a new claim",
    "StatefulSet": "first delete the StatefulSet with --cascade=orphan, which keeps its pods and claims",
}
NOT_RESIZABLE = (
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
)


def check(context: CheckContext) -> Diagnostics:
    classes = context.after_apply("StorageClass", "storage.k8s.io")
    if not context.snapshot:
        return
    for obj in context.by_identity.values():
        manifest, stored = _versions(context, obj)
        if stored is None or _is_deleted_first(obj.value):
            continue
        alternative = ALTERNATIVES.get(obj.kind, f"delete the {obj.kind} first, or give it a new name")
        # The API server reports some changes twice; its last error is the most specific.
        errors = {each.changed: each for each in update_rejections(manifest, stored, context.gates, context.schemas)}
        for error, changed, is_certain in errors.values():
            message = error.text.removeprefix(f"{error.field}: ")
            if not is_certain:
                message += f" (unless a webhook has added what the manifest lacks in {changed})"
            fix = f"undo the change of {changed}, or {alternative}"
            yield Diagnostic(obj, BLOCKED, error.field, message, fix, note=is_recreated(obj.value) or not is_certain)
        if obj.kind == "PersistentVolumeClaim" and not errors and is_expansion(obj.value, stored):
            yield from _check_expansion(context, obj, stored, classes)


def _is_deleted_first(manifest: Object) -> bool:
    """Helm and Argo CD delete a hook before they create it again, unless its delete policy omits that."""
    annotations = string_map(field_at(manifest, "metadata.annotations"))
    policies = (annotations.get(f"{hook}-delete-policy") for hook in HOOKS if hook in annotations)
    return any(not policy or "beforehookcreation" in policy.lower().replace("-", "") for policy in policies)


def _versions(context: CheckContext, obj: InputObject) -> tuple[Object, Optional[Object]]:
    """Return the manifest and the stored object. Of a live ConfigMap or Secret, only hashes can be compared."""
    if not obj.is_built_in:
        return obj.value, None
    lookup = context.lookups.get((obj.kind, obj.namespace, obj.name))
    if lookup and lookup.stored and context.has_valid_types(obj.value, obj.kind):
        return without_values(obj.value, is_compared=True), lookup.stored
    return obj.value, context.stored(obj)


def _check_expansion(context: CheckContext, claim: InputObject, stored: Object, classes: ByName) -> Diagnostics:
    """Follow the admission plugin PersistentVolumeClaimResize."""
    annotations = string_map(field_at(stored, "metadata.annotations"))
    name = annotations.get("volume.beta.kubernetes.io/storage-class", text(field_at(stored, "spec.storageClassName")))
    versions = (classes.get(("", name)), context.existing("StorageClass").get(("", name)))
    settings = (field_at(each, "allowVolumeExpansion") for each in versions)
    if not next((each for each in settings if each is not None), False):
        is_unknown = bool(name) and not any(versions) and not context.is_complete("StorageClass")
        fix = "keep the size"
        if name:
            fix += f", or set allowVolumeExpansion: true in the StorageClass {name}"
        yield Diagnostic(claim, BLOCKED, SIZE, NOT_RESIZABLE, fix, note=is_unknown)


RULE = Rule("immutable-field", scope=RELEASE, check=check)
