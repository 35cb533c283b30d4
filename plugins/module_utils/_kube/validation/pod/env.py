# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate `env` and `envFrom`, and the references of the downward API.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` ValidateEnv, ValidateEnvFrom, validateObjectFieldSelector,
validateContainerResourceFieldSelector.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Any

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors, mask_trailing_dash
from ...api.objects import Object
from ...api.quantity import parse_quantity
from ..context import FieldValidator, ValidationContext
from ..field import FormatCheck, Messages, indexed
from ..formats import backstep_errors, config_map_key_errors, env_var_name_errors, relaxed_env_var_name_errors

_ENV_FIELDS = (
    "metadata.name",
    "metadata.namespace",
    "metadata.uid",
    "spec.nodeName",
    "spec.serviceAccountName",
    "status.hostIP",
    "status.hostIPs",
    "status.podIP",
    "status.podIPs",
)
_MAP_FIELDS = ("metadata.annotations", "metadata.labels")
_KNOWN_FIELDS = frozenset([*_ENV_FIELDS, *_MAP_FIELDS, "spec.restartPolicy", "spec.schedulerName", "status.phase"])
_RESOURCES = tuple(
    f"{part}.{name}" for part in ("limits", "requests") for name in ("cpu", "ephemeral-storage", "memory")
)
_HUGEPAGES = ("requests.hugepages-", "limits.hugepages-")
_SIZES = ("1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei")
_MULTIPLE_SOURCES = "may not have more than one field specified at a time"


def validate_env(context: ValidationContext, variables: Sequence[Any], path: str) -> None:
    check_name = _name_check(context)
    for index, item in enumerate(variables):
        variable = item or {}
        name = variable.get("name")
        if not name or check_name(name):  # the most frequent check of all: build the path only for an error
            context.errors.required_format(f"{path}[{index}].name", name, check_name)
        if variable.get("valueFrom") is not None:
            _validate_value_from(context, variable, f"{path}[{index}].valueFrom")


def _name_check(context: ValidationContext) -> FormatCheck:
    is_relaxed = context.gates.enabled("RelaxedEnvironmentVariableValidation")
    return relaxed_env_var_name_errors if is_relaxed else env_var_name_errors


def _validate_value_from(context: ValidationContext, variable: Object, path: str) -> None:
    source, has_files = variable["valueFrom"], context.gates.enabled("EnvFiles")
    fields = [field for field in _SOURCES if source.get(field) is not None and (has_files or field != "fileKeyRef")]
    for field in fields:
        _SOURCES[field](context, source[field], f"{path}.{field}")
    if not fields:
        choices = "`fieldRef`, `resourceFieldRef`, `configMapKeyRef`"
        choices += ", `secretKeyRef` or `fileKeyRef`" if has_files else " or `secretKeyRef`"
        context.errors.invalid(path, "", f"must specify one of: {choices}")
    elif variable.get("value"):
        context.errors.invalid(path, "", "may not be specified when `value` is not empty")
    elif len(fields) > 1:
        context.errors.invalid(path, "", _MULTIPLE_SOURCES)


def validate_field_ref(context: ValidationContext, reference: Object, path: str, supported: Sequence[str]) -> None:
    """Validate a reference to a field of the pod, such as `metadata.name` or `metadata.labels['app']`."""
    errors, field = context.errors, reference.get("fieldPath") or ""
    parent, bracket, subscript = field.partition("['")
    if not bracket or not field.endswith("']"):
        parent = ""
    if not field:
        errors.required(f"{path}.fieldPath")
    elif message := _conversion_error(reference.get("apiVersion") or "v1", field, parent):
        errors.invalid(f"{path}.fieldPath", field, f"error converting fieldPath: {message}")
    elif parent:
        key = subscript[:-2]
        errors.check_format(path, key.lower() if parent == "metadata.annotations" else key, context.label_key_errors)
    else:
        errors.enum(f"{path}.fieldPath", "spec.nodeName" if field == "spec.host" else field, supported)


def _conversion_error(version: str, field: str, parent: str) -> str:
    if version != "v1":
        return f"unsupported pod version: {version}"
    if parent:
        return "" if parent in _MAP_FIELDS else f"field label does not support subscript: {field}"
    return "" if field in _KNOWN_FIELDS or field == "spec.host" else f"field label not supported: {field}"


def validate_resource_field_ref(context: ValidationContext, reference: Object, path: str, in_volume: bool) -> None:
    """Validate a reference to a request or limit of a container."""
    resource, divisor = reference.get("resource") or "", parse_quantity(reference.get("divisor"))
    is_supported = resource in _RESOURCES or resource.startswith(_HUGEPAGES)
    if in_volume and not reference.get("containerName"):
        context.errors.required(f"{path}.containerName")
    elif not resource:
        context.errors.required(f"{path}.resource")
    elif not is_supported:
        context.errors.unsupported(f"{path}.resource", resource, _RESOURCES)
    name = "hugepages" if resource.startswith(_HUGEPAGES) else resource.partition(".")[2]
    if is_supported and divisor and divisor.canonical() not in (("1m", "1") if name == "cpu" else _SIZES):
        values = "1m and 1" if name == "cpu" else ", ".join(_SIZES)
        title = "local ephemeral storage" if name == "ephemeral-storage" else name
        detail = f"only divisor's values {values} are supported with the {title} resource"
        context.errors.invalid(f"{path}.divisor", resource, detail)


def _validate_key_ref(context: ValidationContext, reference: Object, path: str) -> None:
    context.errors.check_format(f"{path}.name", reference.get("name") or "", dns1123_subdomain_errors)
    context.errors.required_format(f"{path}.key", reference.get("key"), config_map_key_errors)


def _validate_file_key_ref(context: ValidationContext, reference: Object, path: str) -> None:
    context.errors.required_format(f"{path}.key", reference.get("key"), relaxed_env_var_name_errors)
    context.errors.required_format(f"{path}.volumeName", reference.get("volumeName"), dns1123_label_errors)
    context.errors.required_format(f"{path}.path", reference.get("path"), backstep_errors)


_SOURCES: dict[str, FieldValidator] = {
    "fieldRef": partial(validate_field_ref, supported=_ENV_FIELDS),
    "resourceFieldRef": partial(validate_resource_field_ref, in_volume=False),
    "configMapKeyRef": _validate_key_ref,
    "secretKeyRef": _validate_key_ref,
    "fileKeyRef": _validate_file_key_ref,
}


def validate_env_from(context: ValidationContext, sources: Sequence[Any], path: str) -> None:
    """Validate `envFrom`; as upstream, report a wrong number of sources without an index."""
    for source, item_path in indexed(sources, path):
        context.errors.optional_format(f"{item_path}.prefix", source.get("prefix"), _name_check(context))
        fields = [field for field in ("configMapRef", "secretRef") if source.get(field) is not None]
        for field in fields:
            context.errors.required_format(f"{item_path}.{field}.name", source[field].get("name"), _source_name_errors)
        if not fields:
            context.errors.invalid(path, "", "must specify one of: `configMapRef` or `secretRef`")
        elif len(fields) > 1:
            context.errors.invalid(path, "", _MULTIPLE_SOURCES)


def _source_name_errors(name: str) -> Messages:
    return dns1123_subdomain_errors(mask_trailing_dash(name))


def validate_file_key_ref_volumes(context: ValidationContext, path: str) -> None:
    """Validate that each `fileKeyRef` names an emptyDir volume of the pod."""
    for container, item_path in context.containers(path):
        for index, variable in enumerate(container.get("env") or ()):
            source = variable and variable.get("valueFrom")
            if not source or source.get("fileKeyRef") is None:
                continue
            volumes = {(volume or {}).get("name") or "": volume or {} for volume in context.spec.get("volumes") or ()}
            name = source["fileKeyRef"].get("volumeName") or ""
            name_path = f"{item_path}.env[{index}].valueFrom.fileKeyRef.volumeName"
            if name not in volumes:
                context.errors.not_found(name_path, name)
            elif volumes[name].get("emptyDir") is None and not _defaults_to_empty_dir(volumes[name]):
                context.errors.invalid(name_path, name, "referenced volume must be of type emptyDir")


def _defaults_to_empty_dir(volume: Object) -> bool:
    """Return whether the volume has no source (pkg/apis/core/v1/defaults.go)."""
    return not any(value is not None for name, value in volume.items() if name != "name")
