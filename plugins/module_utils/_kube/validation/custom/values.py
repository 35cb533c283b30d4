# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a value against a structural OpenAPI schema.

Upstream (1.37): kube-openapi `pkg/validation/validate`; apiextensions-apiserver `pkg/apiserver/validation`.
"""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction
from math import isfinite
from typing import Any

from ...._base.text import plural
from ...api.objects import Object, integer
from ...api.versions import FeatureGates
from ..field import OMITTED, ErrorList, FormattedValue, go_json, go_quote
from .decoding import INT_OR_STRING
from .patterns import compile_pattern
from .pruning import child_path, field_schema
from .string_formats import has_format, known_format

_TYPES = ((str, "string"), (dict, "object"), (list, "array"), (bool, "boolean"), (int, "integer"), (float, "number"))
_GO_TYPES = {"integer": "int64", "number": "float64"}


class ValueValidator:
    """Collects the errors of a custom resource, or of the default at the path `root` of a CRD."""

    def __init__(self, gates: FeatureGates, root: str = "") -> None:
        self.errors = ErrorList()
        self.visited = 0
        self._gates = gates
        self._root = root

    def validate(self, value: Any, schema: Object, path: str = "") -> ValueValidator:
        """Add the errors of a value, and return the validator."""
        self.visited += 1
        actual = next((name for type_, name in _TYPES if isinstance(value, type_)), "null")
        format_ = schema.get("format", "")
        if format_ and not self._root:  # The schema of a default keeps unknown formats.
            format_ = known_format(schema, self._gates)
        self._check_type(actual, schema, format_, path)
        if value is not None:
            self._check_junctors(value, schema, path)
        if actual == "string":
            self._check_string(value, schema, format_, path)
        elif actual in _GO_TYPES:
            self._check_number(value, schema, format_, path)
        elif actual == "array":
            if "items" in schema:
                for index, item in enumerate(value):
                    self.validate(item, schema["items"], f"{path}[{index}]")
            self._check_size(len(value), schema, "Items", path)
        elif actual == "object":
            self._check_object(value, schema, path)
        if schema.get("enum") and not any(_is_same(value, each) for each in schema["enum"]):
            supported = [each if isinstance(each, str) else go_json(each) for each in schema["enum"]]
            self.errors.unsupported(self._field(path), value, supported)
        return self

    def _field(self, path: str) -> str:
        return (child_path(self._root, path.removeprefix(".")) if path else self._root) or "<nil>"

    def _invalid(self, path: str, value: Any, problem: str) -> None:
        shown = FormattedValue(value, _go_number(value, value)) if isinstance(value, float) else value
        self.errors.invalid(self._field(path), shown, f"{path} in body {problem}")

    def _wrong_type(self, path: str, expected: str, found: str) -> None:
        self._invalid(path, found, f"must be of type {expected}: {go_quote(found)}")

    def _invalid_at_root(self, message: str) -> None:
        self.errors.invalid(self._field(""), "", message)

    def _check_type(self, actual: str, schema: Object, format_: str, path: str) -> None:
        is_int_or_string = schema.get(INT_OR_STRING) and not self._root  # The schema of a default lacks these types.
        expected = ["integer", "string"] if is_int_or_string else schema.get("type", "").split()
        if not (expected or format_) or actual in expected or (actual == "integer" and "number" in expected):
            return
        if actual == "null":
            if expected and not schema.get("nullable"):
                self._wrong_type(path, ",".join(expected), actual)
        elif format_ and actual not in ("string", "array"):
            self._wrong_type(path, format_, _GO_TYPES.get(actual, ""))
        elif not format_ or _GO_TYPES.keys() & expected:  # Upstream accepts a list for a string with a format.
            self._wrong_type(path, ",".join(expected), actual)

    def _check_junctors(self, value: Any, schema: Object, path: str) -> None:
        for name in filter(schema.get, ("anyOf", "oneOf", "allOf")):
            results = [ValueValidator(self._gates, self._root).validate(value, each, path) for each in schema[name]]
            valid = sum(not each.errors for each in results)
            if name == "allOf" and valid < len(results):
                self.errors.extend(error for each in results for error in each.errors)
                none = "" if valid else ". None validated"
                self._invalid_at_root(f"{go_quote(path)} must validate all the schemas (allOf){none}")
            elif name == "anyOf" and not valid:
                self._invalid_at_root(f"{go_quote(path)} must validate at least one schema (anyOf)")
            elif name == "oneOf" and valid != 1:
                found = f"{valid} valid alternatives" if valid else "none valid"
                self._invalid_at_root(f"{go_quote(path)} must validate one and only one schema (oneOf). Found {found}")
            if name != "allOf" and not valid:  # Show the alternative that came closest.
                self.errors.extend(max(results, key=lambda each: each.visited).errors)
        if "not" in schema and not ValueValidator(self._gates).validate(value, schema["not"], path).errors:
            self._invalid_at_root(f"{go_quote(path)} must not validate the schema (not)")

    def _check_string(self, value: str, schema: Object, format_: str, path: str) -> None:
        if len(value) > schema.get("maxLength", len(value)):
            self.errors.too_long(self._field(path), schema["maxLength"])
        elif len(value) < schema.get("minLength", 0):
            if self._gates.has("minimum sizes have their own error types"):
                detail = f"must be at least {plural(schema['minLength'], 'character')}"
                self.errors.add("Too short", self._field(path), OMITTED, detail)
            else:
                self._invalid(path, value, f"should be at least {schema['minLength']} chars long")
        elif "pattern" in schema and not compile_pattern(schema["pattern"])(value):
            self._invalid(path, value, f"should match '{schema['pattern']}'")
        if not has_format(value, format_):
            self._wrong_type(path, format_, value)

    def _check_number(self, value: float, schema: Object, format_: str, path: str) -> None:
        limit = 1 << (31 if format_ == "int32" else 63)
        if schema.get("type") == "integer" and (integer(value) is None or not -limit <= value < limit):
            form = f"with format {format_}" if format_ else "(default format)"
            self._invalid_at_root(f"Checked value must be of type integer {form} in {path}")
        if (factor := _operand(schema.get("multipleOf", 0), value)) > 0 and not _is_multiple(value, factor):
            self._invalid(path, value, f"should be a multiple of {_go_number(factor, value)}")
        for name, sign, relation in (("minimum", -1, "greater than"), ("maximum", 1, "less than")):
            if name in schema:
                bound, is_exclusive = _operand(schema[name], value), schema.get(f"exclusive{name.title()}")
                if sign * value > sign * bound or (is_exclusive and value == bound):
                    equal = "" if is_exclusive else " or equal to"
                    self._invalid(path, value, f"should be {relation}{equal} {_go_number(bound, value)}")

    def _check_size(self, size: int, schema: Object, unit: str, path: str) -> None:
        if size < (least := schema.get(f"min{unit}", 0)):
            if self._gates.has("minimum sizes have their own error types"):
                self.errors.add("Too few", self._field(path), size, f"must have at least {plural(least, 'item')}")
            else:
                self._invalid(path, size, f"should have at least {least} {unit.lower()}")
        if size > (most := schema.get(f"max{unit}", size)):
            self.errors.add("Too many", self._field(path), size, f"must have at most {plural(most, 'item')}")

    def _check_object(self, value: Object, schema: Object, path: str) -> None:
        self._check_size(len(value), schema, "Properties", path)
        for name, item in value.items():
            if field := field_schema(schema, name):
                is_property = name in schema.get("properties", ())
                self.validate(item, field, child_path(path, name) if is_property else f"{path}.{name}")
            elif schema.get("additionalProperties") is False:
                self.errors.invalid(self._field(path), name, f"{path}.{name} in body is a forbidden property")
        for name in schema.get("required", ()):
            if name not in value:
                self.errors.required(self._field(child_path(path, name)))


def _is_same(value: Any, allowed: Any) -> bool:
    return value is not None and value == allowed and isinstance(value, bool) == isinstance(allowed, bool)


def _is_finite(number: float) -> bool:
    return isinstance(number, int) or isfinite(number)


def _operand(number: float, value: float) -> float:
    """Return a number of the schema in the type of the value, to which upstream converts it."""
    return int(number) if isinstance(value, int) and _is_finite(number) else number


def _is_multiple(value: float, factor: float) -> bool:
    return _is_finite(value) and _is_finite(factor) and not Fraction(str(value)) % Fraction(str(factor))


def _go_number(number: float, value: float) -> str:
    """Return a number as Go's `%v` prints it if it has the type of the value."""
    decimal = Decimal(str(number)).normalize()
    if isinstance(value, int) or -4 <= decimal.adjusted() < 6:
        return f"{decimal:f}"
    return f"{decimal.scaleb(-decimal.adjusted()):f}e{decimal.adjusted():+03d}"
