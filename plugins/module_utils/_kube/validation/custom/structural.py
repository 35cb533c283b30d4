# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the schema of a CRD is structural: it gives each field one type, outside of `anyOf` and the like.

Upstream (1.37): apiextensions-apiserver `pkg/apiserver/schema/{validation,complete}.go`.
"""

from __future__ import annotations

from ...api.objects import Object
from ..field import ErrorList
from .decoding import (
    EMBEDDED,
    INT_OR_STRING,
    LIST_KEYS,
    LIST_TYPE,
    MAP_TYPE,
    PRESERVE,
    RULES,
    child_schemas,
    is_plain,
    junctor_schemas,
)
from .patterns import PatternError, compile_pattern

_ROOT, _ITEM, _FIELD = "at the root", "for specified array items", "for specified object fields"
_INTEGER_OR_STRING = [{"type": "integer"}, {"type": "string"}]
_FORBIDDEN_IN_JUNCTORS = {
    **dict.fromkeys(["description", "title", "type", LIST_KEYS, RULES], "empty"),
    **dict.fromkeys(["additionalProperties", "default", LIST_TYPE, MAP_TYPE], "undefined"),
    **dict.fromkeys(["nullable", EMBEDDED, INT_OR_STRING, PRESERVE], "false"),
}


def structural_errors(schema: Object, path: str) -> ErrorList:
    """Return the sorted errors of a root schema that has no unsupported keywords."""
    errors = ErrorList()
    _check_schema(errors, schema, path, _ROOT)
    for junctor, junctor_path in junctor_schemas(schema, path):
        _check_complete(errors, junctor, junctor_path, schema, path)
    if "additionalProperties" in schema:
        errors.forbidden(f"{path}.additionalProperties", "must not be used at the root")
    if schema.get("type"):
        expect_keyword(errors, schema, path, "type", "object", _ROOT)
    metadata = schema.get("properties", {}).get("metadata", {})
    keywords = set(filter(metadata.get, metadata)) - {"default", "example", "externalDocs", "properties", "type"}
    if keywords or set(metadata.get("properties", ())) - {"name", "generateName"}:
        detail = "must not specify anything other than name and generateName, but metadata is implicitly specified"
        errors.forbidden(f"{path}.properties[metadata]", detail)
    return ErrorList(sorted(errors, key=lambda error: error.text))


def expect_keyword(errors: ErrorList, schema: Object, path: str, keyword: str, expected: str, reason: str) -> None:
    """Add an error unless a keyword has the expected value."""
    if not schema.get(keyword):
        errors.required(f"{path}.{keyword}", f"must be {expected} {reason}")
    elif schema[keyword] != expected:
        errors.invalid(f"{path}.{keyword}", schema[keyword], f"must be {expected} {reason}")


def _check_schema(errors: ErrorList, schema: Object, path: str, level: str) -> None:
    for child, child_path in child_schemas(schema, path):
        if not is_plain(child):
            _check_schema(errors, child, child_path, _ITEM if child is schema.get("items") else _FIELD)
    if schema.get("type") == "array" and "items" not in schema:
        errors.required(f"{path}.items", "must be specified")
    if schema.get(INT_OR_STRING):
        for name in filter(schema.get, (PRESERVE, EMBEDDED)):
            errors.invalid(f"{path}.{name}", True, f"must be false if {INT_OR_STRING} is true")
    _check_value_rules(errors, _without_int_or_string(schema), path)
    if schema.get(EMBEDDED):
        _check_embedded(errors, schema, path)
    elif not any(map(schema.get, ("type", INT_OR_STRING, PRESERVE))):
        errors.required(f"{path}.type", f"must not be empty {level}")
    if level == _ROOT or schema.get(EMBEDDED):
        for name, expected in (("apiVersion", "string"), ("kind", "string"), ("metadata", "object")):
            field = schema.get("properties", {}).get(name)
            if field is not None and field.get("type") != expected:
                errors.invalid(f"{path}.properties[{name}].type", field.get("type", ""), f"must be {expected}")


def _without_int_or_string(schema: Object) -> Object:
    """Drop the two forms of `anyOf` that may have types."""
    if schema.get("anyOf") == _INTEGER_OR_STRING:
        schema = {**schema, "anyOf": []}
    if schema.get("allOf") and schema["allOf"][0].get("anyOf") == _INTEGER_OR_STRING:
        schema = {**schema, "allOf": [{**schema["allOf"][0], "anyOf": []}, *schema["allOf"][1:]]}
    return schema


def _check_embedded(errors: ErrorList, schema: Object, path: str) -> None:
    expect_keyword(errors, schema, path, "type", "object", f"if {EMBEDDED} is true")
    if "additionalProperties" in schema:
        errors.forbidden(f"{path}.additionalProperties", f"must not be used if {EMBEDDED} is set")
    if not schema.get(PRESERVE) and not schema.get("properties"):
        errors.required(f"{path}.properties", f"must not be empty if {EMBEDDED} is true without {PRESERVE}")


def _check_value_rules(errors: ErrorList, schema: Object, path: str) -> None:
    for junctor, junctor_path in junctor_schemas(schema, path):
        _check_junctor(errors, junctor, junctor_path)
    try:
        compile_pattern(schema.get("pattern", ""))
    except PatternError as error:
        errors.invalid(f"{path}.pattern", schema["pattern"], f"must be a valid regular expression, but isn't: {error}")


def _check_junctor(errors: ErrorList, schema: Object, path: str) -> None:
    _check_value_rules(errors, schema, path)
    for child, child_path in child_schemas({**schema, "additionalProperties": None}, path):
        _check_junctor(errors, child, child_path)
    for name, expected in _FORBIDDEN_IN_JUNCTORS.items():
        if name in schema and (schema[name] or expected == "undefined"):
            errors.forbidden(f"{path}.{name}", f"must be {expected} to be structural")
    if "metadata" in schema.get("properties", ()):
        errors.forbidden(f"{path}.properties[metadata]", "must not be specified in a nested context")


def _check_complete(errors: ErrorList, junctor: Object, junctor_path: str, schema: Object, path: str) -> None:
    """Check that the schema has every field that a junctor mentions."""
    for nested, nested_path in junctor_schemas(junctor, junctor_path):
        _check_complete(errors, nested, nested_path, schema, path)
    declared = {step: child for child, step in child_schemas(schema, "")}
    for child, step in child_schemas({**junctor, "additionalProperties": None}, ""):
        if step in declared:
            _check_complete(errors, child, junctor_path + step, declared[step], path + step)
        else:
            errors.required(path + step, f"because it is defined in {junctor_path}{step}")
