# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bind new claims like the PersistentVolume controller, before any pod is scheduled.

Source: Kubernetes pkg/controller/volume/persistentvolume/pv_controller.go syncUnboundClaim (1.28 - 1.38).
A claim stays without volume and `failure` if a provisioner or the scheduler binds it, or if objects are unknown.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from difflib import get_close_matches
from typing import Optional

from ...api.objects import HOSTNAME
from ...api.quantity import BINARY_SI, Quantity
from ...api.selectors import EVERYTHING
from .snapshot import Document, namespaced_name
from .storage import NO_PROVISIONER, BindingFailure, Claim, PersistentVolume, Storage, parse_claim, parse_volume

CLAIM, VOLUME, CLASS = "PersistentVolumeClaim", "PersistentVolume", "StorageClass"
SUPPLY_VOLUME = "set storageClassName to a class that provisions volumes, or add a matching PersistentVolume"


def apply_storage(storage: Storage, manifests: Sequence[Document]) -> None:
    """Apply the volumes and claims of the manifests. The snapshot must already contain their StorageClasses."""
    for volume in (parse_volume(each) for each in manifests if each.get("kind") == VOLUME):
        claim_ref = storage.volumes.get(volume.name, volume).claim_ref or volume.claim_ref
        storage.volumes[volume.name] = volume._replace(claim_ref=claim_ref, available=not claim_ref)
    if any(each.get("kind") in (VOLUME, CLASS) for each in manifests):  # Pending claims may be waiting for these.
        for claim in [each for each in storage.claims.values() if not each.bound]:
            _sync(storage, claim)
    create_claims(storage, (each for each in manifests if each.get("kind") == CLAIM))


def create_claims(storage: Storage, documents: Iterable[Document]) -> None:
    """Create and bind the claims that do not exist yet. Those that name a volume choose first."""
    claims = {key: parse_claim(each) for each in documents if (key := namespaced_name(each)) not in storage.claims}
    for claim in sorted(claims.values(), key=lambda each: not each.volume):
        _sync(storage, claim)


def binding_failure(storage: Storage, claim: Claim) -> Optional[BindingFailure]:
    """Return why a new or existing claim never binds, if that is certain."""
    outcome = None if claim.bound else _find_volume(storage, claim)
    if outcome is None and storage.is_delayed(claim):
        return driver_failure(storage, claim)
    return outcome if isinstance(outcome, BindingFailure) else None


def driver_failure(storage: Storage, claim: Claim) -> Optional[BindingFailure]:
    """Return why the provisioner is certain to create no volume for an unbound claim that no volume matches."""
    name, driver = storage.provisioner(claim), storage.driver(claim)
    if driver is None:
        return None
    failure = None if driver.is_configurable else unsupported_mode(storage, claim)
    if storage.lacks_driver(name):
        cause = f"StorageClass {claim.storage_class} needs the CSI driver {name}, which is not installed"
        failure = BindingFailure(cause, f"install the driver {name}, or set storageClassName to another class")
    elif claim.volume_mode == "Block" and not driver.has_block_mode:
        cause = f"{name} (StorageClass {claim.storage_class}) provisions no volume with the volumeMode Block"
        failure = BindingFailure(cause, "set storageClassName to a class of block devices")
    elif claim.selector != EVERYTHING and "/" not in name and storage.snapshot.is_complete(VOLUME):
        cause = "no available volume matches its selector, and a CSI driver provisions none for a claim with one"
        failure = BindingFailure(cause, "add a matching PersistentVolume, or remove spec.selector from the claim")
    return None if failure is None or any(each.satisfies(claim) for each in storage.volumes.values()) else failure


def unsupported_mode(storage: Storage, claim: Claim) -> Optional[BindingFailure]:
    """Return the failure for an access mode that the claim's driver rejects with its default settings."""
    driver = storage.driver(claim)
    modes = sorted(claim.access_modes & driver.rejected_modes) if driver and claim.volume_mode == "Filesystem" else []
    if not modes:
        return None
    provisioner = f"{storage.provisioner(claim)} (StorageClass {claim.storage_class})"
    shared = " or ".join(storage.shared_classes) or "a class of a shared file system, such as NFS"
    fix = f"set storageClassName to {shared}; or give each pod its own ReadWriteOnce claim"
    return BindingFailure(f"{provisioner} provisions no file system with the access mode {modes[-1]}", fix)


def bypassed_scheduler(claim: Claim, node: str) -> BindingFailure:
    """Return the failure of a claim that waits for the scheduler, although its pod sets `nodeName`."""
    cause = f"class {claim.storage_class} (WaitForFirstConsumer) waits for the scheduler, which nodeName bypasses"
    return BindingFailure(cause, f"replace nodeName with nodeSelector: {{{HOSTNAME}: {node}}}")


def _sync(storage: Storage, claim: Claim) -> None:
    storage_class = claim.storage_class if claim.names_class else storage.default_class
    claim = claim._replace(future=True, storage_class=storage_class)
    outcome = _find_volume(storage, claim)
    if isinstance(outcome, PersistentVolume):
        storage.bind(claim, outcome)
    else:
        storage.claims[claim.namespace, claim.name] = claim._replace(failure=outcome)


def _find_volume(storage: Storage, claim: Claim) -> PersistentVolume | BindingFailure | None:
    if claim.volume:
        return _named_volume(storage, claim)
    # findBestMatchForClaim: a reserved volume, else the fewest access modes and then the smallest size.
    delayed = storage.is_delayed(claim)
    volumes = (each for each in storage.volumes.values() if each.claim_ref or not delayed)
    if matches := [each for each in volumes if each.satisfies(claim) and claim.access_modes <= each.access_modes]:
        return min(matches, key=lambda each: (len(each.access_modes), not each.claim_ref, each.capacity))
    return None if delayed else _provisioning_failure(storage, claim)


def _missing_volume_fix(storage: Storage, claim: Claim) -> str:
    unbound = [name for name, volume in storage.volumes.items() if not (volume.claim_ref or volume.deleting)]
    for name in get_close_matches(claim.volume, unbound, n=1):
        mismatch = volume_mismatch(storage, claim, storage.volumes[name])
        also = f", and {mismatch.fix}" if mismatch else ""
        return f"set volumeName to {name}, which is not bound{also}; or add the volume"
    return "correct or remove volumeName, or add the volume"


def _named_volume(storage: Storage, claim: Claim) -> PersistentVolume | BindingFailure | None:
    volume = storage.volumes.get(claim.volume)
    if volume is None:
        failure = BindingFailure(f'volume "{claim.volume}" does not exist', _missing_volume_fix(storage, claim))
        return failure if storage.snapshot.is_complete(VOLUME) else None
    if volume.is_reserved_for(claim):
        return volume
    if volume.claim_ref:
        if volume.claim_ref[:2] == (claim.namespace, claim.name) and not storage.snapshot.is_complete(CLAIM):
            return None  # The claim with this UID may still exist.
        cause = f'volume "{volume.name}" already bound to a different claim ({"/".join(volume.claim_ref[:2])})'
        # Without a claimRef, any claim of any namespace could bind the volume and read its data.
        fix = "use another volume or, if that claim was deleted and its data is yours, name this claim in the claimRef"
        return BindingFailure(cause, f"{fix} of the volume, without a uid")
    if mismatch := volume_mismatch(storage, claim, volume):
        return mismatch._replace(cause=f'Cannot bind to requested volume "{volume.name}": {mismatch.cause}')
    return volume if _knows_class(storage, claim) else None


def volume_mismatch(storage: Storage, claim: Claim, volume: PersistentVolume) -> Optional[BindingFailure]:
    """Return the first error of checkVolumeSatisfyClaim, with a fix for all of them."""
    if volume.deleting:
        cause = f'the volume is marked for deletion "{volume.name}"'
        return BindingFailure(cause, "set another volumeName in the claim")
    default = "" if claim.names_class else f' (the claim gets the default class "{claim.storage_class}")'
    checks = (
        (
            volume.capacity < (claim.request or 0),
            "requested PV is too small",
            f"resources.requests.storage: {Quantity(volume.capacity, 0, BINARY_SI)}",
        ),
        (
            volume.storage_class != claim.storage_class and _knows_class(storage, claim),
            f"storageClassName does not match{default if claim.storage_class else ''}",
            f'storageClassName: "{volume.storage_class}"',
        ),
        (
            volume.attributes_class != claim.attributes_class,
            "volumeAttributesClassName does not match",
            f'volumeAttributesClassName: "{volume.attributes_class}"',
        ),
        (volume.volume_mode != claim.volume_mode, "incompatible volumeMode", f"volumeMode: {volume.volume_mode}"),
        (
            not claim.access_modes <= volume.access_modes,
            "incompatible accessMode",
            f"accessModes: [{', '.join(sorted(volume.access_modes))}]",
        ),
    )
    failed = {cause: value for fails, cause, value in checks if fails}
    fix = f"set {' and '.join(failed.values())} in the claim"
    if volume.volume_mode != claim.volume_mode:
        fix += f", and use {'volumeDevices' if volume.volume_mode == 'Block' else 'volumeMounts'} in its pods"
    return BindingFailure(next(iter(failed)), fix) if failed else None


def _provisioning_failure(storage: Storage, claim: Claim) -> Optional[BindingFailure]:
    name, is_complete = claim.storage_class, storage.snapshot.is_complete
    existing = f"the cluster has {', '.join(sorted(storage.classes)) or 'no StorageClass'}"
    if name and name not in storage.classes:
        failure = BindingFailure(f"StorageClass {name} does not exist; {existing}", SUPPLY_VOLUME)
        return failure if is_complete(CLASS) else None
    if rejection := driver_failure(storage, claim):
        return rejection
    if not (is_complete(VOLUME) and _knows_class(storage, claim)):
        return None
    if not name:
        return BindingFailure(
            "no persistent volumes available for this claim and no storage class is set", SUPPLY_VOLUME
        )
    if storage.classes[name].provisioner in NO_PROVISIONER:
        return BindingFailure(f"no available volume matches, and StorageClass {name} has no provisioner", SUPPLY_VOLUME)
    return None


def _knows_class(storage: Storage, claim: Claim) -> bool:
    return claim.names_class or bool(claim.storage_class) or storage.snapshot.is_complete(CLASS)
