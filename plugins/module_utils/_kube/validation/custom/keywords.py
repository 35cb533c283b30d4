# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the schema of a CRD: its structure, its defaults and each keyword. CEL rules are not compiled.

Upstream (1.37): apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go` and
`pkg/apiserver/schema/defaulting/validation.go`.
"""

from __future__ import annotations

from ...api.objects import Object, mapping
from ..context import ValidationContext
from ..field import OMITTED, ErrorList, indexed
from .decoding import EMBEDDED, INT_OR_STRING, LIST_KEYS, LIST_TYPE, MAP_TYPE, META_FIELDS, PRESERVE, RULES, all_schemas
from .pruning import UnknownField, coerce
from .structural import expect_keyword, structural_errors
from .values import ValueValidator

_TYPES = ("array", "boolean", "integer", "number", "object", "string")
_UNSUPPORTED = frozenset(["$ref", "additionalItems", "definitions", "dependencies", "id", "patternProperties"])
_REASONS = ("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired")
_WITH_STATUS = "at the root of the schema if the status subresource is enabled"
_ALLOWED_WITH_STATUS = (
    "Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern "
    "MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields "
    "XValidations"
)
_FORBIDDEN_WITH_STATUS = _UNSUPPORTED.union(
    ["$schema", "additionalProperties", "allOf", "anyOf", "default", "enum", "maxProperties", "minProperties", "not"],
    ["nullable", "oneOf", EMBEDDED, INT_OR_STRING, LIST_KEYS, LIST_TYPE, MAP_TYPE],
)


def validate_schema(context: ValidationContext, root: Object, root_path: str, has_status: bool) -> None:
    """Validate an `openAPIV3Schema`. `has_status` says whether the CRD has the status subresource."""
    errors, malformed = context.errors, structure_errors(root, root_path)
    _check_root(errors, root, root_path, has_status)
    errors.extend(malformed)
    if not malformed:
        _check_defaults(context, {**root, EMBEDDED: True}, root_path)
    for schema, path in all_schemas(root, root_path):
        _check_keywords(errors, schema, path)


def structure_errors(root: Object, root_path: str) -> ErrorList:
    """Return the errors that prevent a schema from being applied to a value."""
    schemas, errors = list(all_schemas(root, root_path)), ErrorList()
    for schema, path in schemas:
        _check_supported(errors, schema, path)
    if not errors and any(schema.get("$schema") for schema, _path in schemas):
        errors.invalid(root_path, "", "OpenAPIV3Schema 'schema' is not supported")
    return errors or structural_errors(root, root_path)


def _check_root(errors: ErrorList, root: Object, path: str, has_status: bool) -> None:
    if has_status and root.get("type", "") not in ("", "object"):
        errors.invalid(f"{path}.type", root["type"], f'only "object" is allowed as the type {_WITH_STATUS}')
    elif has_status and any(map(root.get, _FORBIDDEN_WITH_STATUS)):
        errors.invalid(path, OMITTED, f"only [{_ALLOWED_WITH_STATUS}] fields are allowed {_WITH_STATUS}")
    if root.get("nullable"):
        errors.forbidden(f"{path}.nullable", "nullable cannot be true at the root")
    for name in META_FIELDS:
        for schema, field in all_schemas(root.get("properties", {}).get(name, {}), f"{path}.properties[{name}]"):
            if "default" in schema:
                errors.forbidden(f"{field}.default", f"must not be set in top-level {name}")


def _check_supported(errors: ErrorList, schema: Object, path: str) -> None:
    for name in sorted(_UNSUPPORTED.intersection(schema)):
        if schema[name] or name in ("$ref", "additionalItems", "dependencies"):
            errors.forbidden(f"{path}.{name}", f"{name} is not supported")
    if isinstance(schema.get("items"), list):
        errors.forbidden(f"{path}.items", "items must be a schema object and not an array")
    if schema.get(PRESERVE) is False:
        errors.invalid(f"{path}.{PRESERVE}", False, "must be true or undefined")


def _check_defaults(context: ValidationContext, schema: Object, path: str) -> None:
    if "default" in schema:
        unknown: list[UnknownField] = []
        coerce(schema["default"], schema, unknown)
        if unknown:
            context.errors.invalid(f"{path}.default", schema["default"], "must not have unknown fields")
        default = coerce(schema["default"], {}, [], preserve=True)  # without the defaults of its fields
        if schema.get(EMBEDDED) and isinstance(default, dict) and not default.keys() >= {"apiVersion", "kind"}:
            context.errors.required_fields(f"{path}.default", default, "apiVersion", "kind")
        else:
            context.errors.extend(ValueValidator(context.gates, f"{path}.default").validate(default, schema).errors)
    if "items" in schema:
        _check_defaults(context, schema["items"], f"{path}.items")
    for name, field in schema.get("properties", {}).items():
        is_metadata = name == "metadata" and schema.get(EMBEDDED)
        _check_defaults(context, {**field, PRESERVE: True} if is_metadata else field, f"{path}.properties[{name}]")


def _check_keywords(errors: ErrorList, schema: Object, path: str) -> None:
    errors.enum(f"{path}.type", schema.get("type") or None, _TYPES)
    if schema.get("type") == "null":
        errors.forbidden(f"{path}.type", "type cannot be set to null, use nullable as an alternative")
    if schema.get("uniqueItems"):
        detail = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
        errors.forbidden(f"{path}.uniqueItems", detail)
    if schema.get("properties") and schema.get("additionalProperties", True) is not True:
        errors.forbidden(f"{path}.additionalProperties", "additionalProperties and properties are mutual exclusive")
    if MAP_TYPE in schema:
        expect_keyword(errors, schema, path, "type", "object", f"if {MAP_TYPE} is specified")
        errors.enum(f"{path}.{MAP_TYPE}", schema[MAP_TYPE], ("atomic", "granular"))
    if LIST_TYPE in schema:
        _check_list_type(errors, schema, path)
    if schema.get(LIST_KEYS):
        expect_keyword(errors, schema, path, LIST_TYPE, "map", f"if {LIST_KEYS} is non-empty")
    for rule, rule_path in indexed(schema.get(RULES), f"{path}.{RULES}"):
        _check_rule(errors, rule, rule_path)


def _check_list_type(errors: ErrorList, schema: Object, path: str) -> None:
    list_type, items = schema[LIST_TYPE], mapping(schema.get("items"))
    expect_keyword(errors, schema, path, "type", "array", f"if {LIST_TYPE} is specified")
    errors.enum(f"{path}.{LIST_TYPE}", list_type, ("atomic", "set", "map"))
    if list_type == "set" and schema.get("type") == "array":
        for type_, name, default in (("array", LIST_TYPE, "atomic"), ("object", MAP_TYPE, "granular")):
            if items.get("type") == type_ and items.get(name, default) != "atomic":
                detail = f"must be atomic as item of a list with {LIST_TYPE}=set"
                errors.invalid(f"{path}.items.{name}", items.get(LIST_TYPE), detail)
    if list_type == "map":
        _check_list_map(errors, schema, path)
    if list_type in ("map", "set") and items.get("nullable"):
        errors.forbidden(f"{path}.items.nullable", f"cannot be nullable when {LIST_TYPE} is {list_type}")


def _check_list_map(errors: ErrorList, schema: Object, path: str) -> None:
    keys, items = schema.get(LIST_KEYS, []), mapping(schema.get("items"))
    fields, is_object = items.get("properties", {}), items.get("type") == "object"
    in_map, is_key = f"if parent array's {LIST_TYPE} is map", f"this property is in {LIST_KEYS}, so it"
    if not keys:
        errors.required(f"{path}.{LIST_KEYS}", f"must not be empty if {LIST_TYPE} is map")
    if "items" not in schema:
        errors.required(f"{path}.items", f"must have a schema if {LIST_TYPE} is map")
    elif isinstance(schema["items"], list):
        errors.invalid(f"{path}.items", OMITTED, f"must only have a single schema if {LIST_TYPE} is map")
    elif not is_object:
        errors.invalid(f"{path}.items.type", items.get("type", ""), f"must be object {in_map}")
    if is_object and not fields.keys() >= set(keys):
        errors.invalid(f"{path}.{LIST_KEYS}", keys, "entries must all be names of item properties")
    if is_object and len(set(keys)) < len(keys):
        errors.invalid(f"{path}.{LIST_KEYS}", keys, "must not contain duplicate entries")
    for key in (each for each in keys if each in fields):
        field = f"{path}.items.properties[{key}]"
        if is_object and fields[key].get("type") in ("array", "object"):
            errors.invalid(f"{field}.type", "object", f"must be a scalar type {in_map}")
        if key not in items.get("required", ()) and "default" not in fields[key]:
            errors.required(f"{field}.default", f"{is_key} must have a default or be a required property")
        if fields[key].get("nullable"):
            errors.forbidden(f"{field}.nullable", f"{is_key} cannot be nullable")


def _check_rule(errors: ErrorList, rule: Object, path: str) -> None:
    expression, message = rule.get("rule", "").strip(), rule.get("message", "")
    if not expression:
        errors.required(f"{path}.rule", "rule is not specified")
    elif message.isspace():
        errors.invalid(f"{path}.message", message, "must be non-empty if specified")
    elif "\n" in message.strip():
        errors.invalid(f"{path}.message", message, "must not contain line breaks")
    elif "\n" in expression and not message:
        errors.required(f"{path}.message", "message must be specified if rule contains line breaks")
    errors.enum(f"{path}.reason", rule.get("reason"), _REASONS)
