# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Claims of volumes and devices, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/core/validation/validation.go` ValidatePersistentVolumeClaimSpec,
ValidatePersistentVolumeClaimTemplate, validatePodResourceClaim (1.28 - 1.37).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ...api.quantity import parse_quantity
from ..context import ValidationContext
from ..field import FormattedValue, go_json, named
from ..label_selectors import check_label_selector
from ..metadata import check_annotations, validate_labels
from .resources import check_quantity

ACCESS_MODES = ("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod")
_OLD_SOURCES = (("", "PersistentVolumeClaim"), ("snapshot.storage.k8s.io", "VolumeSnapshot"))
# The rest of ObjectMeta, in the order of its struct.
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


def check_claim_template(review: ValidationContext, template: Mapping[str, Any], path: str) -> None:
    """Of a generic ephemeral volume; its metadata may hold labels and annotations alone."""
    meta = template.get("metadata") or {}
    check_annotations(review, meta.get("annotations") or {}, f"{path}.metadata.annotations")
    validate_labels(review, meta.get("labels") or {}, f"{path}.metadata.labels")
    for name in _FORBIDDEN_METADATA:
        if meta.get(name):
            review.errors.forbidden(f"{path}.metadata.{name}", "cannot be set")
    check_claim_spec(review, template.get("spec") or {}, f"{path}.spec")


def check_claim(review: ValidationContext, claim: Mapping[str, Any]) -> None:
    """A PersistentVolumeClaim on its own."""
    spec = claim.get("spec") or {}
    check_claim_spec(review, {**spec, **_both_sources(review, spec)}, "spec")


def _both_sources(review: ValidationContext, spec: Mapping[str, Any]) -> dict[str, Any]:
    """Each field speaks for the other, and what the older one never took is dropped without a word.

    `pkg/api/persistentvolumeclaim/util.go` EnforceDataSourceBackwardsCompatibility, NormalizeDataSources.
    """
    local, reference = spec.get("dataSource"), spec.get("dataSourceRef")
    elsewhere = bool((reference or {}).get("namespace"))
    if elsewhere and not review.options.foreign_sources:
        reference, elsewhere = None, False
    if reference is None:
        known = local is not None and (local.get("apiGroup") or "", local.get("kind")) in _OLD_SOURCES
        local = reference = local if known else None
    elif local is None and not elsewhere:
        local = reference
    return {"dataSource": local, "dataSourceRef": reference}


def check_claim_spec(review: ValidationContext, spec: Mapping[str, Any], path: str) -> None:
    """Of a PersistentVolumeClaim that is created."""
    errors = review.errors
    modes = [mode or "" for mode in spec.get("accessModes") or ()]
    if not modes:
        errors.required(f"{path}.accessModes", "at least 1 access mode is required")
    check_label_selector(review, spec.get("selector"), f"{path}.selector")
    for mode in modes:
        if mode not in ACCESS_MODES:
            errors.unsupported(f"{path}.accessModes", named(mode), ACCESS_MODES)
    if "ReadWriteOncePod" in modes and any(mode in ACCESS_MODES[:3] for mode in modes):
        errors.forbidden(f"{path}.accessModes", "may not use ReadWriteOncePod with other access modes")
    _storage(review, ((spec.get("resources") or {}).get("requests") or {}), f"{path}.resources[storage]")
    name = spec.get("storageClassName") or ""
    if name:
        errors.invalid_each(f"{path}.storageClassName", name, review.options.dns_subdomain(name))
    mode = spec.get("volumeMode")
    if mode is not None and mode not in ("Block", "Filesystem"):
        errors.unsupported(f"{path}.volumeMode", named(mode), ("Block", "Filesystem"))
    _sources(review, spec, path)
    name = spec.get("volumeAttributesClassName") or ""
    if name and review.options.attributes_classes:
        errors.invalid_each(f"{path}.volumeAttributesClassName", name, review.options.dns_subdomain(name))


def _storage(review: ValidationContext, requests: Mapping[str, Any], path: str) -> None:
    if "storage" not in requests:
        review.errors.required(path)
        return
    amount = parse_quantity(requests["storage"]).rounded_to_milli()
    if amount.sign() <= 0:
        review.errors.invalid(path, amount.canonical(), "must be greater than zero")
    else:
        check_quantity(review, "storage", amount, path)


def _sources(review: ValidationContext, spec: Mapping[str, Any], path: str) -> None:
    """Where the volume's content comes from; both fields say the same."""
    errors = review.errors
    local, reference = spec.get("dataSource"), spec.get("dataSourceRef")
    if local is not None:
        _source(review, local, f"{path}.dataSource")
    if reference is None:
        return
    _source(review, reference, f"{path}.dataSourceRef")
    namespace = reference.get("namespace") or ""
    if namespace:
        errors.invalid_each(f"{path}.dataSourceRef.namespace", namespace, review.options.dns_label(namespace))
    if local is None:
        return
    if namespace:
        errors.invalid(path, {}, "may not be specified when dataSourceRef.namespace is specified")
    elif _referred(local) != _referred(reference):
        errors.invalid(path, {}, "must match dataSourceRef")


def _referred(source: Mapping[str, Any]) -> tuple[Any, str, str]:
    """An empty group is none to the API, and yet another value."""
    return source.get("apiGroup"), source.get("kind") or "", source.get("name") or ""


def _source(review: ValidationContext, source: Mapping[str, Any], path: str) -> None:
    errors = review.errors
    for name in ("name", "kind"):
        if not source.get(name):
            errors.required(f"{path}.{name}")
    kind, group = source.get("kind") or "", source.get("apiGroup") or ""
    if group:
        errors.invalid_each(f"{path}.apiGroup", group, review.options.dns_subdomain(group))
    elif kind != "PersistentVolumeClaim":
        errors.invalid(path, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup")


def check_resource_claims(review: ValidationContext, claims: Sequence[Any], path: str) -> None:
    """`spec.resourceClaims` of a pod."""
    errors = review.errors
    names: set[str] = set()
    for index, item in enumerate(claims):
        claim, place = item or {}, f"{path}[{index}]"
        name = claim.get("name") or ""
        if not name:
            errors.required(f"{place}.name")
        elif name in names:
            errors.duplicate(f"{place}.name", name)
        else:
            errors.invalid_each(f"{place}.name", name, review.options.dns_label(name))
            names.add(name)
        _claim_source(review, claim, place)


def _claim_source(review: ValidationContext, claim: Mapping[str, Any], path: str) -> None:
    sources = {name: claim.get(name) for name in ("resourceClaimName", "resourceClaimTemplateName")}
    shown = FormattedValue(
        claim,
        go_json(
            {"Name": claim.get("name") or "", **{name[0].upper() + name[1:]: text for name, text in sources.items()}}
        ),
    )
    given = [name for name, text in sources.items() if text is not None]
    if len(given) == 2:
        review.errors.invalid(
            path, shown, "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"
        )
    if not given:
        review.errors.invalid(path, shown, "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`")
    for name in given:
        text = claim[name]
        review.errors.invalid_each(f"{path}.{name}", text, review.options.dns_subdomain(text))
