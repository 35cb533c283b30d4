# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The PersistentVolumeClaims that pods use."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ...api.objects import mapping, mappings, text
from ...scheduling.cluster.storage import Claim
from ...scheduling.cluster.volume_controller import create_claims
from ...scheduling.results.replicas import claim_from_template
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, Workload, indexed, name_of

CLAIM = "PersistentVolumeClaim"
_SOURCES = frozenset(["ephemeral", "persistentVolumeClaim"])


class UsedClaim(NamedTuple):
    """A known claim of a workload, with the field that refers to it and the name of the pod's volume."""

    workload: Workload
    field: str
    volume: str
    claim: Claim


def claim_template_names(stateful_set: InputObject) -> list[str]:
    """Return the names of the volumeClaimTemplates."""
    return [name_of(template) for template in mappings(stateful_set.spec.get("volumeClaimTemplates"))]


def or_shared_claim(context: CheckContext, claim: Claim) -> str:
    """Return the end of a fix that offers ReadWriteMany, or nothing if no class of the cluster can provision it."""
    storage, driver = context.storage, context.storage.driver(claim)
    if driver and not driver.rejected_modes:
        return ", or a new ReadWriteMany claim"
    if storage.shared_classes:
        return f", or a new ReadWriteMany claim of class {storage.shared_classes[0]}"
    return "" if driver else ", or a new ReadWriteMany claim if the storage is a shared file system"


def claim_references(context: CheckContext) -> Iterator[tuple[Workload, str, str]]:
    """Yield the workload, field and claim name of each volume, unless a volumeClaimTemplate replaces the volume."""
    for workload in context.workloads_with("volumes"):
        for path, volume in workload.indexed("volumes"):
            name = text(mapping(volume.get("persistentVolumeClaim")).get("claimName"))
            if name and volume.get("name") not in claim_template_names(workload.owner):
                yield workload, f"{path}.persistentVolumeClaim.claimName", name


def used_claims(context: CheckContext) -> Iterator[UsedClaim]:
    """Yield the claims of the first pod of each workload, including those that controllers create for it."""
    for workload in context.workloads:
        for volume, (field, name, template) in _claim_sources(workload).items():
            if template:
                create_claims(context.storage, [claim_from_template(template, workload.namespace, name)])
            if claim := context.storage.claims.get((workload.namespace, name)):
                yield UsedClaim(workload, field, volume, claim)


def _claim_sources(workload: Workload) -> dict[str, tuple[str, str, Object]]:
    sources: dict[str, tuple[str, str, Object]] = {}
    if workload.kind != "StatefulSet" and all(_SOURCES.isdisjoint(each) for _path, each in workload.indexed("volumes")):
        return sources
    pod = workload.name if workload.ref.is_pod else f"{workload.name}-{workload.ordinals(1)[0]}"
    for path, volume in workload.indexed("volumes"):
        name = text(volume.get("name"))
        if claim := text(mapping(volume.get("persistentVolumeClaim")).get("claimName")):
            sources[name] = f"{path}.persistentVolumeClaim.claimName", claim, {}
        elif template := mapping(mapping(volume.get("ephemeral")).get("volumeClaimTemplate")):
            sources[name] = f"{path}.ephemeral.volumeClaimTemplate", f"{pod}-{name}", template
    for path, template in indexed(workload.owner.spec, "volumeClaimTemplates", "spec"):
        sources[name_of(template)] = path, f"{name_of(template)}-{pod}", template
    return sources
