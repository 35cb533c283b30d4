# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decode a CustomResourceDefinition, so that other code can rely on its types (apiextensions.k8s.io/v1, 1.37).

The tables of `schema/` cannot describe it, because some fields of a schema have two types. Here, a shape is a Python
type, `[shape]` for a list, a dictionary for a struct (with the key `*` for a map), or a tuple of alternatives.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from ...api.objects import Object, integer
from ..field import OMITTED, ErrorList
from ..schema.scalar_types import CHECKS

EMBEDDED = "x-kubernetes-embedded-resource"
INT_OR_STRING = "x-kubernetes-int-or-string"
LIST_KEYS = "x-kubernetes-list-map-keys"
LIST_TYPE = "x-kubernetes-list-type"
MAP_TYPE = "x-kubernetes-map-type"
PRESERVE = "x-kubernetes-preserve-unknown-fields"
RULES = "x-kubernetes-validations"
META_FIELDS = ("apiVersion", "kind", "metadata")


def _all(shape: Any, names: str) -> dict[str, Any]:
    return dict.fromkeys(names.split(), shape)


_SCHEMA: dict[str, Any] = {}
_SCHEMA |= {
    **_all(str, f"$ref $schema description format id pattern title type {LIST_TYPE} {MAP_TYPE}"),
    **_all(bool, f"exclusiveMaximum exclusiveMinimum nullable uniqueItems {EMBEDDED} {INT_OR_STRING} {PRESERVE}"),
    **_all(int, "maxItems maxLength maxProperties minItems minLength minProperties"),
    **_all(float, "maximum minimum multipleOf"),
    **_all(object, "default example"),
    **_all([str], f"required {LIST_KEYS}"),
    **_all([_SCHEMA], "allOf anyOf oneOf"),
    **_all({"*": _SCHEMA}, "definitions patternProperties properties"),
    **_all((_SCHEMA, bool), "additionalItems additionalProperties"),
    "dependencies": {"*": object},
    "enum": [object],
    "externalDocs": _all(str, "description url"),
    "items": (_SCHEMA, list),
    "not": _SCHEMA,
    RULES: [{**_all(str, "fieldPath message messageExpression reason rule"), "optionalOldSelf": bool}],
}
_VERSION = {
    **_all(str, "deprecationWarning name"),
    **_all(bool, "deprecated served storage"),
    "additionalPrinterColumns": [{**_all(str, "description format jsonPath name type"), "priority": int}],
    "schema": {"openAPIV3Schema": _SCHEMA},
    "selectableFields": [{"jsonPath": str}],
    "subresources": {"scale": _all(str, "labelSelectorPath specReplicasPath statusReplicasPath"), "status": {}},
}
_CLIENT = {"caBundle": bytes, "service": {**_all(str, "name namespace path"), "port": int}, "url": str}
_SPEC = {
    **_all(str, "group scope"),
    "conversion": {"strategy": str, "webhook": {"clientConfig": _CLIENT, "conversionReviewVersions": [str]}},
    "names": {**_all(str, "kind listKind plural singular"), **_all([str], "categories shortNames")},
    "preserveUnknownFields": bool,
    "versions": [_VERSION],
}
_DEFINITION = {**_all(object, "apiVersion kind metadata status"), "spec": _SPEC}
_EXPECTED = {
    bool: "true or false",
    bytes: "base64",
    dict: "a mapping",
    float: "a number",
    int: "an integer",
    list: "a list",
    str: "a string",
}


class Definition(NamedTuple):
    """The spec of a CRD, without nulls and unknown fields. A field with a type error has its zero value."""

    spec: Object
    type_errors: ErrorList
    unknown_fields: list[str]


def decode_definition(manifest: Object) -> Definition:
    """Decode any value. The types of `metadata` are not checked."""
    result = Definition({}, ErrorList(), [])
    return result._replace(spec=_decode(manifest, _DEFINITION, "", result).get("spec", {}))


def _decode(value: Any, shape: Any, path: str, result: Definition) -> Any:
    if isinstance(shape, tuple):  # Their decoders in Go are not strict.
        lenient = result._replace(unknown_fields=[])
        return value if isinstance(value, shape[1]) else _decode(value, shape[0], path, lenient)
    expected = shape if isinstance(shape, type) else type(shape)
    if value.__class__ is not expected and not _has_type(value, expected):
        if value is not None:
            result.type_errors.invalid(path[1:], OMITTED, f"must be {_EXPECTED[expected]}")
        return expected()
    if expected is list:
        return [_decode(item, shape[0], f"{path}[{index}]", result) for index, item in enumerate(value)]
    if expected is not dict:
        return int(value) if expected is int else value
    if "*" in shape:
        return {str(name): _decode(item, shape["*"], f"{path}.{name}", result) for name, item in value.items()}
    fields = {}
    for name, item in value.items():
        field = shape.get(name)
        if item.__class__ is field:  # most values by far
            fields[name] = item
        elif field is None:
            result.unknown_fields.append(f"{path}.{name}"[1:])
        elif item is not None:
            fields[name] = _decode(item, field, f"{path}.{name}", result)
    return fields


def _has_type(value: Any, expected: type) -> bool:
    if expected is bytes:
        return CHECKS["y"](value, [])
    return integer(value) is not None if expected in (int, float) else isinstance(value, expected)


def schema_of(version: Object) -> Object:
    """Return the schema of an entry of `spec.versions`."""
    schema: Object = version.get("schema", {}).get("openAPIV3Schema", {})
    return schema


def child_schemas(schema: Object, path: str) -> Iterator[tuple[Object, str]]:
    """Yield the schemas of items and fields, with their paths in the CRD."""
    for name in ("items", "additionalProperties"):
        if isinstance(schema.get(name), dict):
            yield schema[name], f"{path}.{name}"
    for name, child in schema.get("properties", {}).items():
        yield child, f"{path}.properties[{name}]"


def junctor_schemas(schema: Object, path: str) -> Iterator[tuple[Object, str]]:
    """Yield the schemas in `allOf`, `anyOf`, `oneOf` and `not`, with their paths in the CRD."""
    for name in ("allOf", "anyOf", "oneOf"):
        for index, child in enumerate(schema.get(name, ())):
            yield child, f"{path}.{name}[{index}]"
    if "not" in schema:
        yield schema["not"], f"{path}.not"


def is_plain(schema: Object) -> bool:
    """Return whether a schema is only a scalar type. Most are, and no rule about schemas can object to them."""
    return len(schema) == 1 + ("description" in schema) and schema.get("type") in ("string", "boolean", "integer")


def all_schemas(root: Object, root_path: str) -> Iterator[tuple[Object, str]]:
    """Yield a schema and all that it contains, except for the plain ones."""
    waiting = [(root, root_path)]
    while waiting:
        schema, path = waiting.pop()
        if not is_plain(schema):
            yield schema, path
            waiting += reversed([*child_schemas(schema, path), *junctor_schemas(schema, path)])
