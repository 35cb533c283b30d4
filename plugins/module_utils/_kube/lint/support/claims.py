# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The PersistentVolumeClaims that pods use."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.objects import mapping, mappings, text
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Workload, name_of

CLAIM = "PersistentVolumeClaim"


def claim_template_names(stateful_set: InputObject) -> list[str]:
    """Return the names of the volumeClaimTemplates."""
    return [name_of(template) for template in mappings(stateful_set.spec.get("volumeClaimTemplates"))]


def claim_references(context: CheckContext) -> Iterator[tuple[Workload, str, str]]:
    """Yield the workload, field and claim name of each volume, unless a volumeClaimTemplate replaces the volume."""
    for workload in context.workloads_with("volumes"):
        for path, volume in workload.indexed("volumes"):
            name = text(mapping(volume.get("persistentVolumeClaim")).get("claimName"))
            if name and volume.get("name") not in claim_template_names(workload.owner):
                yield workload, f"{path}.persistentVolumeClaim.claimName", name
