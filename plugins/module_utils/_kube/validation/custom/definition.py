# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the spec of a CustomResourceDefinition.

Upstream (1.37): apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`. Errors have the paths of the
internal type, in which a field that is equal in all versions moves up: the schema is then at `spec.validation`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

from ...api.names import byte_length, dns1035_label_errors, dns1123_subdomain_errors
from ...api.objects import Object, field_at, mapping
from ...api.versions import FeatureGates
from ..context import ValidationContext
from ..field import OMITTED, ErrorList, Messages, go_quote, indexed
from ..metadata import validate_generic_meta
from ..objects.webhook_client import validate_client_config
from ..objects.webhook_configuration import validate_review_versions
from ..server_warnings.values import Warnings
from .decoding import LIST_TYPE, schema_of
from .keywords import validate_schema
from .pruning import field_schema
from .string_formats import known_format

_APPROVAL = "api-approved.kubernetes.io"
_COLUMN_TYPES = ("boolean", "date", "integer", "number", "string")
_COLUMN_FORMATS = ("byte", "date", "date-time", "double", "float", "int32", "int64", "password")
_MAX_SELECTABLE_FIELDS = 8
_MAX_WARNING_BYTES = 256


def validate_definition(context: ValidationContext, manifest: Object, spec: Object) -> None:
    """Validate a CRD whose decoded spec is `spec`."""
    errors, group, versions = context.errors, spec.get("group", ""), spec.get("versions", [])
    expected = f"{field_at(spec, 'names.plural') or ''}.{group}"

    def name_errors(name: str) -> Messages:
        return dns1123_subdomain_errors(name) + (
            () if name == expected else ('must be spec.names.plural+"."+spec.group',)
        )

    validate_generic_meta(context, manifest, name_errors)
    errors.required_format("spec.group", group, _group_errors)
    errors.required_enum("spec.scope", spec.get("scope"), ("Cluster", "Namespaced"))
    _validate_versions(errors, versions)
    _validate_names(errors, spec.get("names", {}))
    for schema, path, owners in _per_version(versions, "schema", "validation"):
        if "openAPIV3Schema" in schema:
            has_status = any("status" in each.get("subresources", ()) for each in owners)
            validate_schema(context, schema["openAPIV3Schema"], f"{path}.openAPIV3Schema", has_status)
    for subresources, path, _owners in _per_version(versions, "subresources"):
        if "scale" in subresources:
            _validate_scale(errors, subresources["scale"], f"{path}.scale")
    for columns, path, _owners in _per_version(versions, "additionalPrinterColumns"):
        _validate_columns(errors, columns, path)
    if context.gates.enabled("CustomResourceFieldSelectors"):
        for fields, path, owners in _per_version(versions, "selectableFields"):
            _validate_selectable_fields(errors, fields, schema_of(owners[0]), path)
    _validate_conversion(context, spec.get("conversion", {"strategy": "None"}))
    _validate_approval(errors, group, mapping(field_at(manifest, "metadata.annotations")).get(_APPROVAL))
    if spec.get("preserveUnknownFields"):
        detail = (
            "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"
        )
        errors.invalid("spec.preserveUnknownFields", True, detail)


def definition_warnings(schemas: Sequence[tuple[Object, str]], gates: FeatureGates) -> Warnings:
    """Yield each warning once, at the first schema that causes it (`pkg/registry/customresourcedefinition`)."""
    first: dict[str, str] = {}
    if gates.has("formats cause warnings"):
        for schema, field in schemas:
            if schema.get("format") and not known_format(schema, gates) and _has_format_warning(schema, gates):
                first.setdefault(f"unrecognized format {go_quote(schema['format'])}", f"{field}.format")
            if schema.get(LIST_TYPE) == "set" and gates.has("sets of structs cause warnings"):
                type_ = field_at(schema, "items.type")
                limit = "not supported by server-side apply or CEL validation rules"
                if type_ in ("array", "object"):
                    first.setdefault(f'{LIST_TYPE}: set for items of type "{type_}" is {limit}', field)
    return ((field, message) for message, field in first.items())


def _has_format_warning(schema: Object, gates: FeatureGates) -> bool:
    return schema.get("type") == "string" or gates.has("formats of schemas depend on the type")


def _per_version(versions: list[Object], name: str, shared: str = "") -> Iterator[tuple[Any, str, list[Object]]]:
    """Yield each distinct value of a field with its path, and the versions that have it."""
    if versions and all(name in each and each[name] == versions[0][name] for each in versions):
        yield versions[0][name], f"spec.{shared or name}", versions
    else:
        for version, path in indexed(versions, "spec.versions"):
            if name in version:
                yield version[name], f"{path}.{name}", [version]


def _joined(messages: Messages, prefix: str = "") -> Messages:
    return (prefix + ",".join(messages),) if messages else ()


def _group_errors(group: str) -> Messages:
    without_dot = () if "." in group else ("should be a domain with at least one dot",)
    return _joined(dns1123_subdomain_errors(group)) or without_dot


def _label_errors(name: str) -> Messages:
    return _joined(dns1035_label_errors(name))


def kind_errors(kind: str) -> Messages:
    return _joined(dns1035_label_errors(kind.lower()), "may have mixed case, but should otherwise match: ")


def _validate_versions(errors: ErrorList, versions: list[Object]) -> None:
    for version, path in indexed(versions, "spec.versions"):
        if "openAPIV3Schema" not in version.get("schema", ()):
            errors.required(f"{path}.schema.openAPIV3Schema")
        errors.check_format(f"{path}.name", version.get("name", ""), _label_errors)
        if (warning := version.get("deprecationWarning")) is not None:
            problems = (
                _warning_errors(warning) if version.get("deprecated") else ["can only be set for deprecated versions"]
            )
            errors.invalid_each(f"{path}.deprecationWarning", warning, problems)
    names = [each.get("name", "") for each in versions]
    stored = [each.get("name", "") for each in versions if each.get("storage")]
    if len(set(names)) < len(names):
        errors.invalid("spec.versions", OMITTED, "must contain unique version names")
    if len(stored) != 1:
        errors.invalid("spec.versions", OMITTED, "must have exactly one version marked as storage version")
    errors.optional_format("spec.version", names and names[0], _label_errors)
    if not stored:
        errors.invalid("status.storedVersions", None, "must have at least one stored version")
    for name in stored[1:]:
        errors.invalid("status.storedVersions", stored[:1], f"must have the storage version {name}")


def _warning_errors(warning: str) -> Iterator[str]:
    if byte_length(warning) > _MAX_WARNING_BYTES:
        yield f"must be <= {_MAX_WARNING_BYTES} characters long"
    if not warning:
        yield "must not be an empty string"
    if not warning.isprintable():
        index = byte_length(warning[: [each.isprintable() for each in warning].index(False)])
        yield f"must only contain printable UTF-8 characters; non-printable character found at index {index}"


def _validate_names(errors: ErrorList, names: Object) -> None:
    kind = names.get("kind", "")
    errors.required_format("spec.names.plural", names.get("plural"), _label_errors)
    errors.required_format("spec.names.singular", names.get("singular") or kind.lower(), _label_errors)
    errors.required_format("spec.names.kind", kind, kind_errors)
    errors.required_format("spec.names.listKind", names.get("listKind") or (kind and f"{kind}List"), kind_errors)
    if kind and kind == names.get("listKind"):
        errors.invalid("spec.names.listKind", kind, "kind and listKind may not be the same")
    for field in ("shortNames", "categories"):
        for index, name in enumerate(names.get(field, ())):
            errors.check_format(f"spec.names.{field}[{index}]", name, _label_errors)


def _json_path_errors(path: str, *roots: str) -> Messages:
    if not path.startswith("."):
        return ("must be a simple json path starting with .",)
    if roots and not path.startswith(tuple(f"{root}." for root in roots)):
        return (f"should be a json path under {'either ' if roots[1:] else ''}{' or '.join(roots)}",)
    return ()


def _validate_scale(errors: ErrorList, scale: Object, path: str) -> None:
    spec, status, selector = map(scale.get, ("specReplicasPath", "statusReplicasPath", "labelSelectorPath"))
    errors.required_format(f"{path}.specReplicasPath", spec, lambda each: _json_path_errors(each, ".spec"))
    errors.required_format(f"{path}.statusReplicasPath", status, lambda each: _json_path_errors(each, ".status"))
    errors.optional_format(
        f"{path}.labelSelectorPath", selector, lambda each: _json_path_errors(each, ".spec", ".status")
    )


def _validate_columns(errors: ErrorList, columns: Sequence[Object], list_path: str) -> None:
    for column, path in indexed(columns, list_path):
        errors.required_fields(path, column, "name")
        if not column.get("type"):
            errors.required(f"{path}.type", f"must be one of {','.join(_COLUMN_TYPES)}")
        for name, supported in (("type", _COLUMN_TYPES), ("format", _COLUMN_FORMATS)):
            if column.get(name) and column[name] not in supported:
                errors.invalid(f"{path}.{name}", column[name], f"must be one of {','.join(supported)}")
        errors.required_format(f"{path}.JSONPath", column.get("jsonPath"), _json_path_errors)


def _validate_selectable_fields(errors: ErrorList, fields: Sequence[Object], root: Object, list_path: str) -> None:
    seen: set[str] = set()
    for field, path in indexed(fields, list_path):
        json_path = field.get("jsonPath", "")
        first, *names = json_path.split(".")
        schema = root
        for name in names:
            schema = field_schema(schema, name) or {}
        if not json_path:
            errors.required(f"{path}.jsonPath")
        elif first or not schema:
            problem = f"expected [ or . but got: {first}" if first else "does not refer to a valid field"
            errors.invalid(f"{path}.jsonPath", json_path, f"is an invalid path: {problem}")
        else:
            if names[0] == "metadata":
                errors.invalid(f"{path}.jsonPath", json_path, "must not point to fields in metadata")
            if schema.get("type") not in ("boolean", "integer", "string"):
                allowed = "string, boolean or integer. Enum string fields and strings with formats are allowed."
                errors.invalid(f"{path}.jsonPath", json_path, f"must point to a field of type {allowed}")
            errors.distinct(f"{path}.jsonPath", json_path, seen)
    errors.max_items(list_path, seen, _MAX_SELECTABLE_FIELDS)


def _validate_conversion(context: ValidationContext, conversion: Object) -> None:
    errors, webhook = context.errors, conversion.get("webhook", {})
    client, client_path = webhook.get("clientConfig"), "spec.conversion.webhookClientConfig"
    versions, versions_path = webhook.get("conversionReviewVersions"), "spec.conversion.conversionReviewVersions"
    errors.required_enum("spec.conversion.strategy", conversion.get("strategy"), ("None", "Webhook"))
    if conversion.get("strategy") != "Webhook":
        for path, is_set in ((client_path, client is not None), (versions_path, bool(versions))):
            if is_set:
                errors.forbidden(path, "should not be set when strategy is not set to Webhook")
        return
    if client is None:
        errors.required(client_path, "required when strategy is set to Webhook")
    else:
        validate_client_config(context, client, client_path)
    if versions:
        validate_review_versions(context, versions, versions_path)
    else:
        errors.required(versions_path)


def _validate_approval(errors: ErrorList, group: str, approval: Any) -> None:
    if not f".{group}".endswith((".k8s.io", ".kubernetes.io")):
        return
    path, rule = f"metadata.annotations[{_APPROVAL}]", f'protected groups must have approval annotation "{_APPROVAL}"'
    link = "see https://github.com/kubernetes/enhancements/pull/1111"
    if not approval:
        errors.required(path, f"{rule}, {link}")
    elif not re.match(r"unapproved|[A-Za-z][-+.\w]*://[^/\s]", approval):
        errors.invalid(path, approval, f'{rule} with either a URL or a reason starting with "unapproved", {link}')
