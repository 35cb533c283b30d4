# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the spec of a volume claim, and the claim template of an ephemeral volume.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` ValidatePersistentVolumeClaimSpec.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ...api.quantity import parse_quantity
from ..context import ValidationContext
from ..label_selectors import validate_label_selector
from ..metadata import validate_annotations, validate_labels

_ACCESS_MODES = ("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod")
# ObjectMeta without labels and annotations, in the order of the Go struct.
_FORBIDDEN_METADATA = (
    "name",
    "generateName",
    "namespace",
    "selfLink",
    "uid",
    "resourceVersion",
    "generation",
    "creationTimestamp",
    "deletionTimestamp",
    "deletionGracePeriodSeconds",
    "ownerReferences",
    "finalizers",
    "managedFields",
)
_NULLABLE_METADATA = ("deletionGracePeriodSeconds", "ownerReferences", "finalizers", "managedFields")


def validate_claim_template(context: ValidationContext, template: Object, path: str) -> None:
    validate_template_meta(context, template.get("metadata") or {}, f"{path}.metadata")
    validate_claim_spec(context, template.get("spec") or {}, f"{path}.spec")


def validate_template_meta(context: ValidationContext, metadata: Object, path: str) -> None:
    """Validate the metadata of a claim template, which may have only labels and annotations."""
    validate_annotations(context, metadata.get("annotations"), f"{path}.annotations")
    validate_labels(context, metadata.get("labels"), f"{path}.labels")
    for name in _FORBIDDEN_METADATA:
        if metadata.get(name) is not None if name in _NULLABLE_METADATA else metadata.get(name):
            context.errors.forbidden(f"{path}.uID" if name == "uid" else f"{path}.{name}", "cannot be set")


def validate_access_modes(context: ValidationContext, modes: Sequence[str], path: str) -> None:
    for mode in modes:
        context.errors.enum(path, mode, _ACCESS_MODES)
    if "ReadWriteOncePod" in modes and any(mode in _ACCESS_MODES[:3] for mode in modes):
        context.errors.forbidden(path, "may not use ReadWriteOncePod with other access modes")


def validate_claim_spec(context: ValidationContext, spec: Object, path: str) -> None:
    modes = [mode or "" for mode in spec.get("accessModes") or ()]
    if not modes:
        context.errors.required(f"{path}.accessModes", "at least 1 access mode is required")
    validate_label_selector(context, spec.get("selector"), f"{path}.selector")
    validate_access_modes(context, modes, f"{path}.accessModes")
    _validate_storage(context, ((spec.get("resources") or {}).get("requests") or {}), f"{path}.resources[storage]")
    context.errors.optional_format(f"{path}.storageClassName", spec.get("storageClassName"), dns1123_subdomain_errors)
    context.errors.enum(f"{path}.volumeMode", spec.get("volumeMode"), ("Block", "Filesystem"))
    _validate_data_sources(context, spec, path)
    name = spec.get("volumeAttributesClassName") or ""
    if name and context.gates.enabled("VolumeAttributesClass"):
        context.errors.check_format(f"{path}.volumeAttributesClassName", name, dns1123_subdomain_errors)


def _validate_storage(context: ValidationContext, requests: Object, path: str) -> None:
    if "storage" not in requests:
        context.errors.required(path)
        return
    quantity = parse_quantity(requests["storage"]).rounded_to_milli()
    if quantity.sign() <= 0:
        context.errors.invalid(path, quantity.canonical(), "must be greater than zero")


def _validate_data_sources(context: ValidationContext, spec: Object, path: str) -> None:
    source, reference = spec.get("dataSource"), spec.get("dataSourceRef")
    if source is not None:
        _validate_data_source(context, source, f"{path}.dataSource")
    if reference is None:
        return
    _validate_data_source(context, reference, f"{path}.dataSourceRef")
    namespace = reference.get("namespace") or ""
    context.errors.optional_format(f"{path}.dataSourceRef.namespace", namespace, dns1123_label_errors)
    if source is None:
        return
    if namespace:
        context.errors.invalid(path, {}, "may not be specified when dataSourceRef.namespace is specified")
    elif _identity(source) != _identity(reference):
        context.errors.invalid(path, {}, "must match dataSourceRef")


def _identity(source: Object) -> tuple[Any, str, str]:
    """Return what upstream compares; a null API group differs from an empty one."""
    return source.get("apiGroup"), source.get("kind") or "", source.get("name") or ""


def _validate_data_source(context: ValidationContext, source: Object, path: str) -> None:
    context.errors.required_fields(path, source, "name", "kind")
    kind, group = source.get("kind") or "", source.get("apiGroup") or ""
    if group:
        context.errors.check_format(f"{path}.apiGroup", group, dns1123_subdomain_errors)
    elif kind != "PersistentVolumeClaim":
        context.errors.invalid(path, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup")
