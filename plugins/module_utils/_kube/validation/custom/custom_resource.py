# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a custom resource against its CRD (apiextensions-apiserver 0.37, `pkg/registry/customresource`)."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from ...api.objects import Object, field_at, int_or_default, items, mapping, text
from ...api.versions import FeatureGates
from ..context import ValidationContext
from ..field import ErrorList, go_json, go_quote
from ..metadata import unqualified_finalizer_errors, validate_annotations, validate_labels
from ..schema.check import schema_errors
from ..server_warnings.values import Warnings
from .decoding import EMBEDDED, LIST_KEYS, LIST_TYPE, schema_of
from .definition import kind_errors
from .pruning import UnknownField, coerce, with_schemas
from .values import ValueValidator

_MAX_REPLICAS = (1 << 31) - 1


def validate_resource(
    context: ValidationContext, manifest: Object, version: Object
) -> tuple[Object, list[UnknownField]]:
    """Validate all but the metadata and the CEL rules. Return the pruned and defaulted object, and the unknown fields.

    `version` is an entry of `spec.versions` with a structural schema.
    """
    errors, root = context.errors, schema_of(version)
    unknown: list[UnknownField] = []
    resource = coerce(manifest, {**root, EMBEDDED: True}, unknown)
    if "status" in version.get("subresources", ()):
        resource.pop("status", None)
    errors.extend(ValueValidator(context.gates).validate(resource, root).errors)
    if replicas_path := field_at(version, "subresources.scale.specReplicasPath"):
        replicas = int_or_default(field_at(resource, replicas_path[1:]))
        if not 0 <= replicas <= _MAX_REPLICAS:
            expected = "a non-negative integer" if replicas < 0 else f"less than or equal to {_MAX_REPLICAS}"
            errors.invalid(replicas_path, replicas, f"should be {expected}")
    for value, schema, path in with_schemas(resource, root, ""):
        if schema.get(EMBEDDED) and path and isinstance(value, dict):
            _validate_embedded(context, value, path)
        if schema.get(LIST_TYPE) in ("map", "set"):
            _validate_distinct(errors, items(value), schema.get(LIST_KEYS), path)
    return resource, unknown


def pruned_nulls(manifest: Object, version: Object) -> Iterator[tuple[str, str]]:
    """Yield the path and the type of each field that is null, although its schema neither allows nor replaces that."""
    ignored = ("metadata", "status") if "status" in version.get("subresources", ()) else ("metadata",)
    fields = {name: value for name, value in manifest.items() if name not in ignored}
    for value, schema, path in with_schemas(fields, schema_of(version), ""):
        if value is None and schema.get("type") and not (schema.get("nullable") or "default" in schema):
            yield path, schema["type"]


def _validate_embedded(context: ValidationContext, value: Object, path: str) -> None:
    errors = context.errors
    for name in ("apiVersion", "kind"):
        if name not in value:
            errors.required(f"{path}.{name}")
        elif not text(value[name]):
            errors.invalid(
                f"{path}.{name}", value[name], "must not be empty" if value[name] == "" else "must be a string"
            )
    errors.optional_format(f"{path}.kind", text(value.get("kind")), kind_errors)
    if (version := text(value.get("apiVersion"))).count("/") > 1:
        errors.invalid(f"{path}.apiVersion", version, f"unexpected GroupVersion string: {version}")
    type_errors = ErrorList()
    schema_errors(value.get("metadata"), "ObjectMeta", type_errors, f"{path}.metadata")
    errors.extend(type_errors)
    if not type_errors:
        validate_labels(context, field_at(value, "metadata.labels"), f"{path}.metadata.labels")
        validate_annotations(context, field_at(value, "metadata.annotations"), f"{path}.metadata.annotations")


def _validate_distinct(errors: ErrorList, values: Sequence[Any], keys: Any, path: str) -> None:
    """Reject the first repetition of each item of a set, or of the keys of each item of a map."""
    if keys:
        for index, item in enumerate(values):
            if item is not None and not isinstance(item, dict):
                errors.invalid(f"{path}[{index}]", item, "must be an object for an array of list-type map")
                return
    seen: Counter[str] = Counter()
    for index, item in enumerate(values):
        identity = item
        if keys or isinstance(item, dict):
            identity = {key: item[key] for key in sorted(keys or item) if key in mapping(item)}
        seen[go_json(identity)] += 1
        if seen[go_json(identity)] == 2:
            errors.duplicate(f"{path}[{index}]", identity)


def resource_warnings(manifest: Object, spec: Object, version: Object, gates: FeatureGates) -> Warnings:
    """Yield the warnings of a custom resource. `spec` is that of its CRD."""
    if version.get("deprecated"):
        current = [
            each.get("name", "") for each in spec["versions"] if each.get("served") and not each.get("deprecated")
        ]
        newest, kind = min([version["name"], *current], key=_priority), manifest["kind"]
        advice = "" if newest == version["name"] else f"; use {spec['group']}/{newest} {kind}"
        yield (
            "apiVersion",
            version.get("deprecationWarning") or f"{manifest['apiVersion']} {kind} is deprecated{advice}",
        )
    for name in sorted(set(map(text, items(field_at(manifest, "metadata.finalizers"))))):
        if unqualified_finalizer_errors(name) and gates.has("finalizers cause warnings"):
            hint = (
                " including a path (/)"
                if "." in name and gates.has("warnings about finalizers mention the path")
                else ""
            )
            reason = "to avoid accidental conflicts with other finalizer writers"
            yield "metadata.finalizers", f"{go_quote(name)}: prefer a domain-qualified finalizer name{hint} {reason}"


def _priority(version: str) -> tuple[int, int, int, str]:
    """Return a key that sorts v2 before v1, v2beta1, v1alpha1 and other names (apimachinery `pkg/version`)."""
    match = re.fullmatch(r"v([0-9]{1,9})(?:(alpha|beta)([0-9]{1,9}))?", version)
    if match is None:
        return 3, 0, 0, version
    return (None, "beta", "alpha").index(match[2]), -int(match[1]), -int(match[3] or 0), ""
