# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the API server does with a custom resource before it validates it: pruning and defaulting.

Upstream (1.37): apiextensions-apiserver `pkg/apiserver/schema/{pruning,defaulting}`.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple, Optional

from ...api.objects import Object, mapping
from .decoding import EMBEDDED, META_FIELDS, PRESERVE

_SPARE_VALUES, _VALUES_PER_CHARACTER = 10_000, 10


class UnknownField(NamedTuple):
    """A field that the API server drops, and the names that it knows in that place."""

    path: str
    known: tuple[str, ...] = ()


class TooManyDefaultsError(Exception):
    """Defaults within defaults multiply the size of a value."""


def coerce(value: Any, schema: Object, unknown: list[UnknownField], preserve: bool = False) -> Any:
    """Return a copy with defaults, and without forbidden nulls and unknown fields. Add the latter to `unknown`."""
    budget = iter(range(_SPARE_VALUES + _VALUES_PER_CHARACTER * len(repr(value))))

    def visit(value: Any, schema: Object, path: str, preserve: bool) -> Any:
        if next(budget, None) is None:
            raise TooManyDefaultsError
        preserve = preserve or schema.get(PRESERVE, False)
        if value is None and not schema.get("nullable"):
            value = schema.get("default")
        if isinstance(value, list):
            items = mapping(schema.get("items"))
            return [visit(item, items, f"{path}[{index}]", preserve) for index, item in enumerate(value)]
        if not isinstance(value, dict):
            return int(value) if isinstance(value, float) and value.is_integer() else value  # kubectl sends 1.0 as 1
        properties, result = schema.get("properties", {}), {}
        defaults = {name: field["default"] for name, field in properties.items() if "default" in field}
        for key, item in {**defaults, **value}.items():
            name = str(key)
            field = field_schema(schema, name)
            if (schema.get(EMBEDDED) and name in META_FIELDS) or (field is None and preserve):
                result[name] = item
            elif field is None:
                unknown.append(UnknownField(child_path(path, name), tuple(properties)))
            elif item is not None or not field or field.get("nullable") or "default" in field:
                result[name] = visit(item, field, child_path(path, name), preserve=False)
        return result

    return visit(value, schema, "", preserve)


def field_schema(schema: Object, name: str) -> Optional[Object]:
    """Return the schema of a field, or None if the field is unknown."""
    field = schema.get("properties", {}).get(name, schema.get("additionalProperties"))
    return None if field is None else mapping(field)


def child_path(path: str, name: str) -> str:
    return f"{path}.{name}" if path else name


def with_schemas(value: Any, schema: Object, path: str) -> Iterator[tuple[Any, Object, str]]:
    """Yield a value and all of its parts that have a schema, each with that schema and its path."""
    yield value, schema, path
    if isinstance(value, list) and "items" in schema:
        for index, item in enumerate(value):
            yield from with_schemas(item, schema["items"], f"{path}[{index}]")
    for name, item in mapping(value).items():
        if field := field_schema(schema, name):
            is_property = name in schema.get("properties", ())
            yield from with_schemas(item, field, child_path(path, name) if is_property else f"{path}[{name}]")
