# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the API version and metadata of any object, and the spec of the kinds that affect pods.

Upstream: apiserver `pkg/registry/rest/create.go`; for names, kubernetes `pkg/apis/core/validation/validation.go`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Callable, NamedTuple, Optional

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object, text
from ...api.workloads import api_group
from ..context import ObjectValidator, ValidationContext
from ..field import ErrorList, FormatCheck
from ..metadata import NAME_REQUIRED, object_name, validate_annotations, validate_labels
from ..options import ValidationOptions
from ..schema.check import SchemaCache
from .limit_range import validate_limit_range
from .persistent_volume_claim import validate_claim
from .pod_disruption_budget import validate_pod_disruption_budget
from .priority_class import validate_priority_class
from .removed_apis import removal_hint
from .resource_quota import validate_resource_quota
from .runtime_class import validate_runtime_class
from .service import validate_service

IsServed = Callable[[str, str], bool]
"""Returns whether an extension of the API server, such as a CRD, serves an API version and kind."""


class _Strategy(NamedTuple):
    check_name: FormatCheck = lambda _name: ()
    validate_spec: Optional[ObjectValidator] = None


_STRATEGIES: Mapping[tuple[str, str], _Strategy] = {
    ("", "ConfigMap"): _Strategy(dns1123_subdomain_errors),
    ("", "Endpoints"): _Strategy(dns1123_subdomain_errors),
    ("", "LimitRange"): _Strategy(dns1123_subdomain_errors, validate_limit_range),
    ("", "Namespace"): _Strategy(dns1123_label_errors),
    ("", "PersistentVolume"): _Strategy(dns1123_subdomain_errors),
    ("", "PersistentVolumeClaim"): _Strategy(dns1123_subdomain_errors, validate_claim),
    ("", "ResourceQuota"): _Strategy(dns1123_subdomain_errors, validate_resource_quota),
    ("", "Secret"): _Strategy(dns1123_subdomain_errors),
    ("", "Service"): _Strategy(validate_spec=validate_service),
    ("", "ServiceAccount"): _Strategy(dns1123_subdomain_errors),
    ("node.k8s.io", "RuntimeClass"): _Strategy(dns1123_subdomain_errors, validate_runtime_class),
    ("policy", "PodDisruptionBudget"): _Strategy(validate_spec=validate_pod_disruption_budget),
    ("scheduling.k8s.io", "PriorityClass"): _Strategy(dns1123_subdomain_errors, validate_priority_class),
}
# The API server does not store the objects of these groups, and ignores their metadata.
_REVIEW_GROUPS = frozenset(["authentication.k8s.io", "authorization.k8s.io"])


def has_spec_validation(manifest: Object) -> bool:
    """Return whether `validate_any_object` checks more than the metadata of this kind."""
    return _strategy(manifest).validate_spec is not None


def validate_any_object(
    options: ValidationOptions, schemas: SchemaCache, manifest: Object, is_served: IsServed
) -> ErrorList:
    """Return the errors of an object that is not a pod, a workload or a node."""
    version, kind = text(manifest.get("apiVersion")), text(manifest.get("kind"))
    hint = removal_hint(version, kind, options.gates)
    if hint and not is_served(version, kind):
        return not_served_errors(manifest, hint)
    type_name = kind if has_spec_validation(manifest) else "PartialObjectMetadata"
    return decode_and_validate(options, schemas, manifest, type_name, _validate)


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
    validate(ValidationContext(options, errors), manifest)
    # apiserver `pkg/registry/rest/validate.go`
    return errors.unique() if errors and options.gates.has("repeated errors are reported once") else errors


def not_served_errors(manifest: Object, hint: str) -> ErrorList:
    """Return kubectl's error for a kind that the API server does not serve in this API version."""
    errors, version = ErrorList(), manifest.get("apiVersion") or ""
    detail = f'no matches for kind "{manifest.get("kind")}" in version "{version}"'
    errors.invalid("apiVersion", version, f"{detail} ({hint})" if hint else detail)
    errors.readable = False
    return errors


def _strategy(manifest: Object) -> _Strategy:
    return _STRATEGIES.get((api_group(manifest), text(manifest.get("kind")))) or _Strategy()


def _validate(context: ValidationContext, manifest: Object) -> None:
    strategy, metadata = _strategy(manifest), manifest.get("metadata") or {}
    if not text(manifest.get("kind")).endswith("List") and api_group(manifest) not in _REVIEW_GROUPS:
        if not object_name(manifest):
            context.errors.required("metadata.name", NAME_REQUIRED)
        context.errors.optional_format("metadata.name", metadata.get("name"), strategy.check_name)
        validate_labels(context, metadata.get("labels"), "metadata.labels")
        validate_annotations(context, metadata.get("annotations"), "metadata.annotations")
    if strategy.validate_spec:
        strategy.validate_spec(context, manifest)
