# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the name, labels, annotations, owner references and finalizers of an object.

Upstream: k8s.io/apimachinery `pkg/api/validation/objectmeta.go`.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any, Optional

from ..api.names import (
    byte_length,
    dns1123_label_errors,
    dns1123_subdomain_errors,
    mask_trailing_dash,
    path_segment_errors,
)
from ..api.objects import Object
from ..api.scopes import CLUSTER_SCOPED
from .context import ValidationContext
from .field import FormatCheck, Messages, indexed, indexed_strings, strings, struct_value

NAME_REQUIRED = "name or generateName is required"
_MAX_ANNOTATION_BYTES = 256 * 1024
_MAX_GENERATED_PREFIX = 58
_OWNER_FIELDS = ("apiVersion", "kind", "name", "uid")
_STANDARD_FINALIZERS = frozenset(["kubernetes", "orphan", "foregroundDeletion"])


def validate_object_meta(
    context: ValidationContext,
    manifest: Object,
    check_name: FormatCheck = dns1123_subdomain_errors,
    default_labels: Optional[Object] = None,
) -> None:
    """Validate `metadata`; `default_labels` are those that an object without labels gets from its pod template."""
    validate_generic_meta(context, manifest, check_name, default_labels)
    for name, path in indexed_strings((manifest.get("metadata") or {}).get("finalizers"), "metadata.finalizers"):
        context.errors.check_format(path, name, unqualified_finalizer_errors)


def validate_declarative_meta(
    context: ValidationContext, manifest: Object, default_labels: Optional[Object] = None
) -> None:
    """Validate `metadata` with the resulting name, but not `generateName` itself (ValidateObjectMetaWithOpts)."""
    check_name = partial(dns1123_subdomain_errors, unit="bytes")
    context.declarative.optional_format("metadata.name", object_name(manifest), check_name)
    validate_object_meta(context, manifest, lambda _name: (), default_labels)


def validate_generic_meta(
    context: ValidationContext,
    manifest: Object,
    check_name: FormatCheck = dns1123_subdomain_errors,
    default_labels: Optional[Object] = None,
) -> None:
    """Validate `metadata` for the kinds that allow finalizers without a domain."""
    errors, metadata = context.errors, manifest.get("metadata") or {}
    name, prefix = object_name(manifest), metadata.get("generateName")
    if prefix:
        masked = prefix if check_name is path_segment_errors else mask_trailing_dash(prefix)
        errors.invalid_each("metadata.generateName", prefix, check_name(masked))
    if not name:
        errors.required("metadata.name", NAME_REQUIRED)
    errors.optional_format("metadata.name", name, check_name)
    if manifest["kind"] not in CLUSTER_SCOPED:  # the API server drops the namespace of a cluster-scoped object
        errors.optional_format("metadata.namespace", metadata.get("namespace"), dns1123_label_errors)
    validate_labels(context, metadata.get("labels") or default_labels, "metadata.labels")
    validate_annotations(context, metadata.get("annotations"), "metadata.annotations")
    if metadata.get("ownerReferences"):
        _validate_owner_references(context, metadata["ownerReferences"], "metadata.ownerReferences")
    if metadata.get("finalizers"):
        _validate_finalizers(context, strings(metadata["finalizers"]), "metadata.finalizers")


def object_name(manifest: Object) -> str:
    """Return the name, or else the generated one with `xxxxx` as its random part (apiserver `pkg/storage/names`)."""
    metadata = manifest.get("metadata") or {}
    prefix = metadata.get("generateName")
    return metadata.get("name") or (f"{prefix[:_MAX_GENERATED_PREFIX]}xxxxx" if prefix else "")


def annotations_of(manifest: Object) -> dict[str, str]:
    return {key: value or "" for key, value in ((manifest.get("metadata") or {}).get("annotations") or {}).items()}


def validate_labels(context: ValidationContext, labels: Optional[Object], path: str) -> None:
    if not labels:
        return
    for key, value in labels.items():
        for message in context.label_key_errors(key):
            context.errors.invalid(path, key, message)
        for message in context.label_value_errors(value or ""):
            context.errors.invalid(path, value, message)


def validate_annotations(context: ValidationContext, annotations: Optional[Object], path: str) -> None:
    if not annotations:
        return
    size = 0
    for key, value in annotations.items():
        for message in context.label_key_errors(key.lower()):
            context.errors.invalid(path, key, message)
        size += byte_length(key) + byte_length(value or "")
    if size > _MAX_ANNOTATION_BYTES:
        context.errors.too_long(path, _MAX_ANNOTATION_BYTES)


def defer_owner_errors(context: ValidationContext, manifest: Object) -> None:
    """Move the errors about empty fields of owners to the declarative ones, ahead of those of the spec."""
    owners = (manifest.get("metadata") or {}).get("ownerReferences")
    if not owners or not context.gates.has("owners and tolerations are validated declaratively"):
        return
    for owner, path in indexed(_distinct_owners(owners), "metadata.ownerReferences"):
        context.deferred.required_fields(path, owner, *_OWNER_FIELDS)
    context.deferred.sort(key=lambda error: not error.field.startswith("metadata."))
    covered = {error.field for error in context.deferred if error.field.startswith("metadata.ownerReferences")}
    context.errors[:] = [error for error in context.errors if error.field not in covered]


def _distinct_owners(owners: Sequence[Any]) -> list[Any]:
    """The API server drops exact duplicates (apiserver `pkg/endpoints/handlers/rest.go`)."""
    return list({tuple(_owner_struct(owner or {}).items()): owner for owner in owners}.values())


def _validate_owner_references(context: ValidationContext, owners: Sequence[Any], path: str) -> None:
    controllers, owners = [], _distinct_owners(owners)
    for owner, item_path in indexed(owners, path):
        owner_path = item_path if context.gates.has("owner references are indexed") else path
        _validate_owner_reference(context, owner, owner_path)
        if not owner.get("controller"):
            continue
        controllers.append(f"{owner.get('kind') or ''}/{owner.get('name') or ''}")
        if len(controllers) > 1:
            names = f"{controllers[0]} and {controllers[-1]}"
            detail = f'Only one reference can have Controller set to true. Found "true" in references for {names}'
            context.errors.invalid(path, struct_value(owners, [_owner_struct(item or {}) for item in owners]), detail)


def _validate_owner_reference(context: ValidationContext, owner: Object, path: str) -> None:
    errors, version = context.errors, owner.get("apiVersion") or ""
    if version.count("/") > 1 or version.endswith("/"):
        detail = "must be <group>/<version> or <version>"
        if not context.gates.has("owner references are indexed"):
            detail = "version must not be empty"
        errors.invalid(f"{path}.apiVersion", version, detail)
    for name in _OWNER_FIELDS:
        if owner.get(name):
            continue
        if context.gates.has("owner references are indexed"):
            is_declarative = context.gates.has("owners and tolerations are validated declaratively")
            errors.required(f"{path}.{name}", "" if is_declarative else "must not be empty")
        else:
            detail = "version must not be empty" if name == "apiVersion" else "must not be empty"
            errors.invalid(f"{path}.{name}", "", detail)
    if (version, owner.get("kind")) == ("v1", "Event"):
        bad_value = struct_value(owner, _owner_struct(owner))
        errors.invalid(path, bad_value, "/v1, Kind=Event is disallowed from being an owner")


def _owner_struct(owner: Object) -> Object:
    struct = {name: owner.get(name) or "" for name in _OWNER_FIELDS}
    struct.update((name, owner[name]) for name in ("controller", "blockOwnerDeletion") if owner.get(name) is not None)
    return struct


def _validate_finalizers(context: ValidationContext, finalizers: Any, path: str) -> None:
    for name in finalizers:
        context.errors.check_format(path, name, context.label_key_errors)
    if "orphan" in finalizers and "foregroundDeletion" in finalizers:
        context.errors.invalid(path, finalizers, "finalizer orphan and foregroundDeletion cannot be both set")


def unqualified_finalizer_errors(name: str) -> Messages:
    if "/" in name or name in _STANDARD_FINALIZERS:
        return ()
    return ("name is neither a standard finalizer name nor is it fully qualified",)
