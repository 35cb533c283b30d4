# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the API version and metadata of any object, and all fields of the built-in kinds without pods.

Upstream: apiserver `pkg/registry/rest/create.go`.
"""

from __future__ import annotations

from functools import partial
from typing import Callable

from ...api.names import path_segment_errors
from ...api.objects import Object, text
from ...api.workloads import api_group
from ..context import ObjectValidator, ValidationContext
from ..field import ErrorList
from ..metadata import (
    NAME_REQUIRED,
    defer_owner_errors,
    object_name,
    validate_annotations,
    validate_generic_meta,
    validate_labels,
)
from ..options import ValidationOptions
from ..schema.check import SchemaCache
from ..service_network import UNKNOWN_NETWORK, ServiceNetwork
from .served_apis import configuration_hint, is_built_in, is_built_in_group, is_enabled_by_default, not_served_hint
from .strategies import Strategy, strategy_of

IsServed = Callable[[str, str], bool]
"""Returns whether an extension of the API server, such as a CRD, serves an API version and kind."""


# The API server does not store the objects of these groups, and ignores their metadata.
_REVIEW_GROUPS = frozenset(["authentication.k8s.io", "authorization.k8s.io"])


def has_spec_validation(manifest: Object) -> bool:
    """Return whether `validate_any_object` checks more than the metadata of this kind."""
    return strategy_of(manifest) is not None


def validate_any_object(
    options: ValidationOptions,
    schemas: SchemaCache,
    manifest: Object,
    is_served: IsServed,
    network: ServiceNetwork = UNKNOWN_NETWORK,
) -> ErrorList:
    """Return the errors of an object that is not a pod, a workload or a node."""
    version, kind = text(manifest.get("apiVersion")), text(manifest.get("kind"))
    if (hint := configuration_hint(api_group(manifest))) and not is_served(version, kind):
        return not_served_errors(manifest, hint)
    built_in = is_built_in(version, kind, options.gates)
    may_exist = built_in or not is_built_in_group(api_group(manifest)) or kind.endswith("List")
    if not may_exist and not is_served(version, kind):
        return not_served_errors(manifest, not_served_hint(version, kind, options.gates))
    if built_in and (strategy := strategy_of(manifest)):
        validate = partial(_validate, strategy, network)
        errors = decode_and_validate(options, schemas, manifest, strategy.schema, validate)
    else:
        errors = decode_and_validate(options, schemas, manifest, "PartialObjectMetadata", _validate_metadata)
    if built_in and not is_enabled_by_default(version) and not is_served(version, kind):
        errors.skip(
            "apiVersion", f"the API server serves {version} only if --runtime-config enables it", fails_by_default=True
        )
    return errors


def decode_and_validate(
    options: ValidationOptions, schemas: SchemaCache, manifest: Object, type_name: str, validate: ObjectValidator
) -> ErrorList:
    """Return the type errors of an object or, if there are none, the errors that `validate` finds."""
    errors = ErrorList()
    type_errors, errors.has_unknown_fields = schemas.of(manifest, type_name)
    if type_errors:
        errors.extend(type_errors)
        errors.readable = False
        return errors
    context = ValidationContext(options, errors)
    validate(context, manifest)
    errors.extend(context.deferred)
    # apiserver `pkg/registry/rest/validate.go`
    return errors.unique() if errors and options.gates.has("repeated errors are reported once") else errors


def not_served_errors(manifest: Object, hint: str) -> ErrorList:
    """Return kubectl's error for a kind that the API server does not serve in this API version."""
    errors, version = ErrorList(), manifest.get("apiVersion") or ""
    detail = f'no matches for kind "{manifest.get("kind")}" in version "{version}"'
    errors.invalid("apiVersion", version, f"{detail} ({hint})" if hint else detail)
    errors.readable = False
    return errors


def _validate(strategy: Strategy, network: ServiceNetwork, context: ValidationContext, manifest: Object) -> None:
    context.service_network = network
    metadata = manifest.get("metadata") or {}
    if strategy.generate_name and not metadata.get("name"):
        name = strategy.generate_name(metadata.get("generateName") or "")
        manifest = {**manifest, "metadata": {**metadata, "name": name}}
    strategy.validate_meta(context, manifest)
    strategy.validate(context, manifest)
    if manifest["kind"] != "APIService":  # kube-aggregator keeps their order
        defer_owner_errors(context, manifest)
    if not context.errors and not context.deferred:  # the minimum for all kinds
        if metadata.get("generateName") in (".", ".."):  # invalid as a name, but not as its prefix
            manifest = {**manifest, "metadata": {**metadata, "name": object_name(manifest), "generateName": ""}}
        validate_generic_meta(context, manifest, path_segment_errors)


def _validate_metadata(context: ValidationContext, manifest: Object) -> None:
    metadata = manifest.get("metadata") or {}
    if not text(manifest.get("kind")).endswith("List") and api_group(manifest) not in _REVIEW_GROUPS:
        if not object_name(manifest):
            context.errors.required("metadata.name", NAME_REQUIRED)
        validate_labels(context, metadata.get("labels"), "metadata.labels")
        validate_annotations(context, metadata.get("annotations"), "metadata.annotations")
