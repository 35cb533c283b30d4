# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What holds for objects of every kind: a version that is served, metadata, a name.

Rules: k8s.io/apimachinery `pkg/api/validation/objectmeta.go`, apiserver `pkg/registry/rest/create.go`, and for names
kubernetes `pkg/apis/core/validation/validation.go` (1.28 - 1.37). The kinds by which the gate itself judges pods are
checked as a whole.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Callable, NamedTuple, Optional

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import mapping, text
from ...api.workloads import api_group
from ..context import ValidationContext
from ..field import ErrorList
from ..metadata import check_annotations, has_name, name_required, validate_labels
from ..options import Reasons, ValidationOptions
from ..pod.claims import check_claim
from ..schema.check import SchemaCache
from .classes import check_priority_class, check_runtime_class
from .disruption_budgets import check_budget
from .limit_ranges import check_limit_range
from .quotas import check_quota
from .removed_apis import retirement
from .services import check_service

Object = Mapping[str, Any]
IsServed = Callable[[str, str], bool]
"""Whether something else than kube-apiserver itself is known to serve this kind in this version."""


class _Kind(NamedTuple):
    """What is known of a kind beyond its metadata."""

    name_reasons: Optional[Callable[[str], Reasons]] = None
    check: Optional[Callable[[ValidationContext, Object], None]] = None


_KINDS: Mapping[tuple[str, str], _Kind] = {
    ("", "ConfigMap"): _Kind(dns1123_subdomain_errors),
    ("", "Endpoints"): _Kind(dns1123_subdomain_errors),
    ("", "LimitRange"): _Kind(dns1123_subdomain_errors, check_limit_range),
    ("", "Namespace"): _Kind(dns1123_label_errors),
    ("", "PersistentVolume"): _Kind(dns1123_subdomain_errors),
    ("", "PersistentVolumeClaim"): _Kind(dns1123_subdomain_errors, check_claim),
    ("", "ResourceQuota"): _Kind(dns1123_subdomain_errors, check_quota),
    ("", "Secret"): _Kind(dns1123_subdomain_errors),
    ("", "Service"): _Kind(None, check_service),
    ("", "ServiceAccount"): _Kind(dns1123_subdomain_errors),
    ("node.k8s.io", "RuntimeClass"): _Kind(dns1123_subdomain_errors, check_runtime_class),
    ("policy", "PodDisruptionBudget"): _Kind(None, check_budget),
    ("scheduling.k8s.io", "PriorityClass"): _Kind(dns1123_subdomain_errors, check_priority_class),
}
_QUESTIONS = frozenset(["authentication.k8s.io", "authorization.k8s.io"])
"""Groups of kinds that are answered and not kept, and whose metadata does not count."""


def has_spec_validation(value: Object) -> bool:
    """Whether more is known of the object's kind than what holds for every kind."""
    return _known(value).check is not None


def _known(value: Object) -> _Kind:
    return _KINDS.get((api_group(value), text(value.get("kind"))), _Kind())


def validate_any_object(rules: ValidationOptions, shapes: SchemaCache, value: Object, serves: IsServed) -> ErrorList:
    """Why kube-apiserver refuses the object whatever its kind; nothing more is looked at where a type is wrong."""
    errors = ErrorList()
    kind, version, group = text(value.get("kind")), text(value.get("apiVersion")), api_group(value)
    gone = retirement(version, kind, rules.gates)
    if gone is not None and not serves(version, kind):
        refuse_version(errors, version, kind, gone)
        return errors
    known = _known(value)
    found, _unknown = shapes.of(value, kind if known.check else "PartialObjectMetadata")
    errors.extend(found)
    if errors:
        errors.readable = False
        return errors
    review = ValidationContext(rules, errors)
    if not kind.endswith("List") and group not in _QUESTIONS:
        _check_metadata(review, mapping(value.get("metadata")), known.name_reasons)
    if known.check:
        known.check(review, value)
    return errors.unique() if rules.repeated_once else errors


def _check_metadata(review: ValidationContext, meta: Object, name_reasons: Optional[Callable[[str], Reasons]]) -> None:
    name = meta.get("name")
    if not has_name(meta):
        name_required(review.errors)
    elif name and name_reasons is not None:
        review.errors.invalid_each("metadata.name", name, name_reasons(name))
    validate_labels(review, meta.get("labels") or {}, "metadata.labels")
    check_annotations(review, meta.get("annotations") or {}, "metadata.annotations")


def refuse_version(errors: ErrorList, version: str, kind: object, hint: object = "") -> None:
    """Adds in the words of kubectl that nobody serves the kind in this version."""
    told = f" ({hint})" if hint else ""
    errors.invalid("apiVersion", version, f'no matches for kind "{kind}" in version "{version}"{told}')
    errors.readable = False
