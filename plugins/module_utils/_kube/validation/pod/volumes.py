# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the volumes of a pod (kubernetes `pkg/apis/core/validation/validation.go` ValidateVolumes)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed
from .volume_sources import VOLUME_SOURCES

# Upstream's paths that differ from the field name, for the first source of a volume and for extra ones.
_FIRST_SOURCE_PATHS = {"gcePersistentDisk": "persistentDisk"}
_EXTRA_SOURCE_PATHS = {"cephfs": "cephFS", "downwardAPI": "downwarAPI"}
_ISCSI_TOO_LONG = (
    "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is "
    "specified."
)


def validate_volumes(context: ValidationContext, volumes: Sequence[Any], path: str) -> None:
    """Validate the volumes, and add the valid ones to `context.volumes`: only those can be mounted."""
    ephemeral = [volume for volume in volumes if context.pod_name and volume and volume.get("ephemeral") is not None]
    generated_claims = {f"{context.pod_name}-{volume.get('name') or ''}" for volume in ephemeral}
    for volume, item_path in indexed(volumes, path):
        name, previous_errors = volume.get("name") or "", len(context.errors)
        _validate_source(context, volume, name, item_path)
        context.errors.required_format(f"{item_path}.name", name, dns1123_label_errors)
        if name in context.volumes:
            context.errors.duplicate(f"{item_path}.name", name)
        if len(context.errors) == previous_errors:
            context.volumes[name] = volume
        claim = (volume.get("persistentVolumeClaim") or {}).get("claimName")
        if claim in generated_claims:
            detail = "must not reference a PVC that gets created for an ephemeral volume"
            context.errors.invalid(f"{item_path}.persistentVolumeClaim.claimName", claim, detail)


def _validate_source(context: ValidationContext, volume: Object, name: str, path: str) -> None:
    """Allow at most one source; a volume without one defaults to emptyDir."""
    fields = [field for field, source in volume.items() if source is not None and field in VOLUME_SOURCES]
    if len(fields) > 1:
        fields.sort(key=list(VOLUME_SOURCES).index)
    for field in fields:
        source = volume[field]
        if field == fields[0]:
            VOLUME_SOURCES[field](context, source, f"{path}.{_FIRST_SOURCE_PATHS.get(field, field)}")
        else:
            detail = "may not specify more than 1 volume type"
            context.errors.forbidden(f"{path}.{_EXTRA_SOURCE_PATHS.get(field, field)}", detail)
        if field == "iscsi" and source.get("initiatorName") is not None:
            if len(f"{name}:{source.get('targetPortal') or ''}") > 64:
                context.errors.invalid(f"{path}.name", name, _ISCSI_TOO_LONG)
        elif field == fields[0] == "ephemeral" and context.pod_name and name:
            claim = f"{context.pod_name}-{name}"
            for message in dns1123_subdomain_errors(claim):
                context.errors.invalid(f"{path}.name", name, f'PVC name "{claim}": {message}')
