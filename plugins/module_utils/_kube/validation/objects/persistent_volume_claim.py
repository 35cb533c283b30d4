# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a PersistentVolumeClaim (kubernetes `pkg/apis/core/validation/validation.go`)."""

from __future__ import annotations

from ...api.objects import Object
from ..context import ValidationContext
from ..pod.volume_claims import validate_claim_spec

_LEGACY_SOURCES = (("", "PersistentVolumeClaim"), ("snapshot.storage.k8s.io", "VolumeSnapshot"))


def validate_claim(context: ValidationContext, claim: Object) -> None:
    """Validate the spec after dropping unsupported data sources and filling one source field from the other.

    Upstream: `pkg/api/persistentvolumeclaim/util.go` EnforceDataSourceBackwardsCompatibility, NormalizeDataSources.
    """
    spec = claim.get("spec") or {}
    source, reference = spec.get("dataSource"), spec.get("dataSourceRef")
    is_cross_namespace = bool((reference or {}).get("namespace"))
    if reference is None or (is_cross_namespace and not context.gates.enabled("CrossNamespaceVolumeDataSource")):
        is_supported = source is not None and (source.get("apiGroup") or "", source.get("kind")) in _LEGACY_SOURCES
        source = reference = source if is_supported else None
    elif source is None and not is_cross_namespace:
        source = reference
    validate_claim_spec(context, {**spec, "dataSource": source, "dataSourceRef": reference}, "spec")
