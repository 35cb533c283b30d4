# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The immutable fields of claims, volumes and their classes (`pkg/apis/{core,storage}/validation`, 1.28 - 1.38)."""

from __future__ import annotations

from typing import Optional

from ...api.objects import Object, field_at, fields_at, mapping
from ...api.quantity import ZERO, Quantity, QuantityError, parse_quantity
from .changes import EXACT, IMMUTABLE, Comparison, Update

SIZE = "spec.resources.requests.storage"

_NOT_THE_SOURCE = (
    "accessModes",
    "capacity",
    "claimRef",
    "mountOptions",
    "nodeAffinity",
    "storageClassName",
    "persistentVolumeReclaimPolicy",
    "volumeAttributesClassName",
    "volumeMode",
)
_AFFINITY_KEYS = "spec.nodeAffinity.required.nodeSelectorTerms[].matchExpressions[].key"


def _size(claim: Object, path: str = SIZE) -> Optional[Quantity]:
    try:
        return parse_quantity(field_at(claim, path) or "").rounded_to_milli()
    except QuantityError:
        return None


def is_expansion(new: Object, old: Object) -> bool:
    """Return whether a manifest makes a bound claim larger."""
    size, stored = _size(new), _size(old)
    return bool(size and stored and size > stored) and field_at(old, "status.phase") == "Bound"


def check_claim(update: Update) -> None:
    old, gates = mapping(update.old.get("spec")), update.gates
    ignored = [name for name in ("storageClassName", "volumeName") if old.get(name) is None]  # can be set once
    if field_at(update.old, "status.phase") not in ("Pending", "Lost"):
        ignored += ["requests", "volumeAttributesClassName"]
    also = " and volumeAttributesClassName" if gates.has("claims have an attributes class") else ""
    detail = f"spec is immutable after creation except resources.requests{also} for bound claims"
    update.reject(update.changed("spec", Comparison(ignored)), "spec", detail)
    size, stored = _size(update.new), _size(update.old)
    if size and stored and size < stored:
        if not gates.enabled("RecoverVolumeExpansionFailure"):
            update.reject(SIZE, SIZE, "field can not be less than previous value")
        elif size <= (_size(update.old, "status.capacity.storage") or (stored if "requests" in ignored else ZERO)):
            update.reject(SIZE, SIZE, "field can not be less than status.capacity")
    update.immutable("spec.volumeMode", "volumeMode")


def check_volume(update: Update) -> None:
    ignored = list(_NOT_THE_SOURCE)
    if field_at(update.old, "spec.csi.controllerExpandSecretRef") is None:
        ignored.append("controllerExpandSecretRef")
    source = "spec.persistentvolumesource"
    update.reject(update.changed("spec", Comparison(ignored)), source, f"{source} is immutable after creation")
    update.immutable("spec.volumeMode", "volumeMode")
    if field_at(update.old, "spec.nodeAffinity") and not update.gates.enabled("MutablePVNodeAffinity"):
        has_beta = any("beta.kubernetes.io/" in str(key) for _path, key in fields_at(update.old, "", _AFFINITY_KEYS))
        detail = f"{IMMUTABLE}, except for updating from beta label to GA"
        update.immutable(
            "spec.nodeAffinity", "nodeAffinity", detail, Comparison(["key"] if has_beta else [], exact=True)
        )


def check_storage_class(update: Update) -> None:
    for path in ("parameters", "provisioner", "reclaimPolicy"):
        if update.gates.has("fields of storage classes are called immutable"):
            update.immutable(path, comparison=EXACT)
        else:
            update.reject(update.changed(path, EXACT), path, f"updates to {path} are forbidden.")
    update.immutable("volumeBindingMode")


def check_attributes_class(update: Update) -> None:
    for path in ("driverName", "parameters"):
        update.reject(update.changed(path, EXACT), path, f"updates to {path} are forbidden.")


def check_csi_driver(update: Update) -> None:
    is_correct = update.gates.has("attachRequired is spelled correctly")
    update.immutable("spec.attachRequired", "" if is_correct else "spec.attachedRequired")
    update.immutable("spec.volumeLifecycleModes")
    if not update.gates.has("mount settings of csi drivers are mutable"):
        update.immutable("spec.fsGroupPolicy")
        update.immutable("spec.podInfoOnMount")
