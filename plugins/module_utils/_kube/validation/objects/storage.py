# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the kinds of storage.k8s.io (kubernetes 1.37 `pkg/apis/storage/validation/validation.go`)."""

from __future__ import annotations

from collections.abc import Mapping

from ...api.names import byte_length, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, indexed_strings, strings
from ..label_selectors import validate_label_selector
from ..pod.volume_sources import validate_driver_name

_MAX_PARAMETERS = 512
_MAX_PARAMETER_BYTES = 256 * 1024


def validate_storage_class(context: ValidationContext, storage_class: Object) -> None:
    errors, provisioner = context.errors, storage_class.get("provisioner") or ""
    if not provisioner:
        context.declarative.required("provisioner")
    errors.optional_format("provisioner", provisioner.lower(), context.label_key_errors)
    _validate_parameters(context, storage_class.get("parameters") or {})
    errors.enum("reclaimPolicy", storage_class.get("reclaimPolicy") or None, ("Delete", "Retain"))
    errors.enum("volumeBindingMode", storage_class.get("volumeBindingMode"), ("Immediate", "WaitForFirstConsumer"))
    terms = indexed(storage_class.get("allowedTopologies"), "allowedTopologies")
    seen: list[Mapping[str, set[str]]] = [{}] * len(terms)  # as upstream, so an empty term is always a duplicate
    for term, path in terms:
        values = _validate_topology(context, term, f"{path}.matchLabelExpressions")
        for _duplicate in range(seen.count(values)):
            errors.duplicate(f"{path}.matchLabelExpressions", "")
        seen.append(values)


def _validate_topology(context: ValidationContext, term: Object, path: str) -> dict[str, set[str]]:
    """Validate a term, and return its values by label key."""
    by_key: dict[str, set[str]] = {}
    for requirement, item_path in indexed(term.get("matchLabelExpressions"), path):
        key, values = requirement.get("key") or "", set[str]()
        context.errors.required_fields(item_path, requirement, "values")
        for value, value_path in indexed_strings(requirement.get("values"), f"{item_path}.values"):
            context.errors.distinct(value_path, value, values)
        context.errors.check_format(f"{item_path}.key", key, context.label_key_errors)
        if key in by_key:
            context.errors.duplicate(f"{item_path}.key", key)
        by_key[key] = values
    return by_key


def _validate_parameters(context: ValidationContext, parameters: Object) -> None:
    if len(parameters) > _MAX_PARAMETERS:
        context.errors.too_long("parameters", _MAX_PARAMETERS)
        return
    if "" in parameters:
        context.errors.invalid("parameters", "", "field can not be empty.")
    if sum(byte_length(key + (value or "")) for key, value in parameters.items()) > _MAX_PARAMETER_BYTES:
        context.errors.too_long("parameters", _MAX_PARAMETER_BYTES)


def validate_volume_attributes_class(context: ValidationContext, attributes: Object) -> None:
    context.errors.required_format("driverName", (attributes.get("driverName") or "").lower(), context.label_key_errors)
    if attributes.get("parameters"):
        _validate_parameters(context, attributes["parameters"])
    else:
        context.errors.required("parameters", "must contain at least one key/value pair")


def validate_csi_driver(context: ValidationContext, driver: Object) -> None:
    errors, spec = context.errors, driver.get("spec") or {}
    errors.enum("spec.fsGroupPolicy", spec.get("fsGroupPolicy"), ("File", "None", "ReadWriteOnceWithFSType"))
    audiences: set[str] = set()
    for request, path in indexed(spec.get("tokenRequests"), "spec.tokenRequests"):
        audience, seconds = request.get("audience") or "", request.get("expirationSeconds")
        if audience not in audiences:
            errors.at_least(
                f"{path}.expirationSeconds", seconds, 600, "may not specify a duration less than 10 minutes"
            )
            errors.at_most(
                f"{path}.expirationSeconds", seconds, 2**32, "may not specify a duration larger than 2^32 seconds"
            )
        errors.distinct(f"{path}.audience", audience, audiences)
    for mode in strings(spec.get("volumeLifecycleModes")):
        errors.enum("spec.volumeLifecycleModes", mode, ("Persistent", "Ephemeral"))
    if context.gates.enabled("MutableCSINodeAllocatableCount"):
        name = "nodeAllocatableUpdatePeriodSeconds"
        errors.at_least(f"spec.{name}", spec.get(name), 10, "must be greater than or equal to 10 seconds")
    name = "serviceAccountTokenInSecrets"
    if spec.get(name) is not None and not audiences and context.gates.enabled("CSIServiceAccountTokenSecrets"):
        errors.invalid(f"spec.{name}", spec[name], f"{name} is set but no tokenRequests are specified")


def validate_csi_node(context: ValidationContext, node: Object) -> None:
    errors, names = context.errors, set[str]()
    for driver, path in indexed((node.get("spec") or {}).get("drivers"), "spec.drivers"):
        validate_driver_name(context, driver.get("name") or "", f"{path}.name")
        errors.required_fields(path, driver, "nodeID")
        if byte_length(driver.get("nodeID") or "") > 256:
            errors.invalid(f"{path}.nodeID", driver["nodeID"], "must be 256 characters or less")
        errors.non_negative(f"{path}.allocatable.count", (driver.get("allocatable") or {}).get("count"))
        errors.distinct(f"{path}.name", driver.get("name") or "", names)
        keys: set[str] = set()
        for key in strings(driver.get("topologyKeys")):
            if not key:
                errors.required(path)
            errors.distinct(path, key, keys)
            errors.check_format(path, key, context.label_key_errors)


def validate_storage_capacity(context: ValidationContext, capacity: Object) -> None:
    validate_label_selector(context, capacity.get("nodeTopology"), "nodeTopology")
    is_required = context.gates.has("storage capacities need a class")
    validate = context.errors.required_format if is_required else context.errors.check_format
    validate("storageClassName", capacity.get("storageClassName") or "", dns1123_subdomain_errors)
    context.errors.non_negative_quantity("capacity", capacity.get("capacity"))
