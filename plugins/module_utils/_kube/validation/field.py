# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Field errors as kube-apiserver prints them.

Upstream: k8s.io/apimachinery `pkg/util/validation/field/errors.go`.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence, Sized
from typing import Any, Callable, NamedTuple, Optional

from ..api.names import byte_length
from ..api.objects import Object
from ..api.quantity import parse_quantity

Messages = tuple[str, ...]
FormatCheck = Callable[[Any], Messages]
"""Returns one message for each rule that a value breaks."""

OMITTED = object()
"""Stands for a value that an error does not print (OmitValueType)."""

_ESCAPES = {character: "\\" + letter for character, letter in zip('\a\b\f\n\r\t\v"\\', 'abfnrtv"\\')}
_HTML_ESCAPES = str.maketrans(
    {"<": "\\u003c", ">": "\\u003e", "&": "\\u0026", "\u2028": "\\u2028", "\u2029": "\\u2029"}
)


class FieldError(NamedTuple):
    """One validation error; `text` is the complete line that the API server prints."""

    field: str
    type: str
    value: Any
    message: str
    text: str


class SkippedField(NamedTuple):
    """A field that the gate cannot validate. `fails_by_default`: an API server with default flags rejects it."""

    field: str
    reason: str
    fails_by_default: bool


class FormattedValue(NamedTuple):
    """A value with the text that errors print for it."""

    value: Any
    text: str


class ErrorList(list[FieldError]):
    """The errors of one object in the order in which kube-apiserver finds them.

    The methods up to `too_long` always add an error. Those after it check a value first.
    """

    readable = True
    """False if the API server cannot decode the object, so that nothing has been validated."""
    has_unknown_fields = False
    skipped: tuple[SkippedField, ...] = ()

    def skip(self, path: str, reason: str, fails_by_default: bool = False) -> None:
        self.skipped += (SkippedField(path, reason, fails_by_default),)

    def unique(self) -> ErrorList:
        """Return the errors without repeated lines."""
        if len(self) < 2:
            return self
        first: dict[str, FieldError] = {}
        for error in self:
            first.setdefault(error.text, error)
        errors = ErrorList(first.values())
        errors.has_unknown_fields, errors.skipped = self.has_unknown_fields, self.skipped
        return errors

    def add(self, type_: str, path: str, value: Any, detail: str) -> None:
        """Add an error; `value` is a plain value, a `FormattedValue` or `OMITTED`."""
        line = f"{path}: {type_}"
        if value is OMITTED:
            value = None
        else:
            value, text = value if isinstance(value, FormattedValue) else (value, "")
            line = f"{line}: {text or format_value(value)}"
        self.append(FieldError(path, type_, value, detail, f"{line}: {detail}" if detail else line))

    def invalid(self, path: str, value: Any, detail: str) -> None:
        self.add("Invalid value", path, value, detail)

    def required(self, path: str, detail: str = "") -> None:
        self.add("Required value", path, OMITTED, detail)

    def forbidden(self, path: str, detail: str) -> None:
        self.add("Forbidden", path, OMITTED, detail)

    def unsupported(self, path: str, value: Any, supported: Sequence[str]) -> None:
        self.add("Unsupported value", path, value, f"supported values: {', '.join(map(go_quote, supported))}")

    def duplicate(self, path: str, value: Any, detail: str = "") -> None:
        self.add("Duplicate value", path, value, detail)

    def not_found(self, path: str, value: Any, detail: str = "") -> None:
        self.add("Not found", path, value, detail)

    def too_long(self, path: str, limit: int) -> None:
        self.add("Too long", path, OMITTED, f"may not be more than {limit} bytes")

    def invalid_each(self, path: str, value: Any, details: Iterable[str]) -> None:
        for detail in details:
            self.invalid(path, value, detail)

    def check_format(self, path: str, value: Any, check: FormatCheck) -> None:
        """Add the messages of `check`, unless the value is null."""
        if value is None:
            return
        for detail in check(value):
            self.invalid(path, value, detail)

    def optional_format(self, path: str, value: Any, check: FormatCheck) -> None:
        if value:
            self.check_format(path, value, check)

    def required_format(self, path: str, value: Any, check: FormatCheck, detail: str = "") -> None:
        if value:
            self.check_format(path, value, check)
        else:
            self.required(path, detail)

    def required_fields(self, path: str, parent: Object, *names: str) -> None:
        for name in names:
            if not parent.get(name):
                self.required(f"{path}.{name}")

    def enum(self, path: str, value: Optional[str], supported: Sequence[str]) -> None:
        if value is not None and value not in supported:
            self.unsupported(path, json_value(value), supported)

    def required_enum(self, path: str, value: Optional[str], supported: Sequence[str], detail: str = "") -> None:
        if value:
            self.enum(path, value, supported)
        else:
            self.required(path, detail)

    def distinct(self, path: str, value: Any, seen: set[Any]) -> None:
        """Reject a value that is in `seen`, and add it to that set."""
        if value in seen:
            self.duplicate(path, value)
        seen.add(value)

    def enum_set(self, path: str, values: Sequence[str], supported: Sequence[str]) -> None:
        """Reject the unsupported and the repeated items of a list."""
        seen: set[FormattedValue] = set()
        for value, item_path in indexed_strings(values, path):
            self.enum(item_path, value, supported)
            self.distinct(item_path, json_value(value), seen)

    def max_bytes(self, path: str, value: str, limit: int) -> None:
        if byte_length(value) > limit:
            self.too_long(path, limit)

    def max_items(self, path: str, items: Sized, limit: int) -> None:
        if len(items) > limit:
            self.add("Too many", path, len(items), f"must have at most {limit} items")

    def bounded(self, items: Optional[Sequence[Any]], path: str, limit: int) -> Sequence[tuple[Object, str]]:
        """Return the structs of a list like `indexed`, or reject a longer list and return none."""
        self.max_items(path, items or (), limit)
        return indexed(items, path) if len(items or ()) <= limit else ()

    def at_least(self, path: str, value: Optional[int], minimum: int, detail: str) -> None:
        if value is not None and value < minimum:
            self.invalid(path, value, detail)

    def at_most(self, path: str, value: Optional[int], maximum: int, detail: str) -> None:
        if value is not None and value > maximum:
            self.invalid(path, value, detail)

    def between(self, path: str, value: Optional[int], bounds: tuple[int, int], detail: str) -> None:
        if value is not None and not bounds[0] <= value <= bounds[1]:
            self.invalid(path, value, detail)

    def non_negative_quantity(self, path: str, value: Any) -> None:
        if (quantity := parse_quantity(value)).sign() < 0:
            self.invalid(path, quantity.canonical(), "must be greater than or equal to 0")

    def non_negative(self, path: str, value: Optional[int]) -> None:
        if value is not None and value < 0:
            self.invalid(path, value, "must be greater than or equal to 0")

    def positive(self, path: str, value: Optional[int]) -> None:
        if value is not None and value <= 0:
            self.invalid(path, value, "must be greater than zero")


def indexed(items: Optional[Sequence[Any]], path: str) -> Sequence[tuple[Object, str]]:
    """Return the structs of a list with their paths; a null item is an empty struct."""
    return [(item or {}, f"{path}[{index}]") for index, item in enumerate(items)] if items else ()


def strings(items: Optional[Sequence[Optional[str]]]) -> list[str]:
    """Return a list of strings; a null item is an empty string."""
    return [item or "" for item in items or ()]


def indexed_strings(items: Optional[Sequence[Optional[str]]], path: str) -> list[tuple[str, str]]:
    """Return the `strings` of a list with their paths."""
    return [(item, f"{path}[{index}]") for index, item in enumerate(strings(items))]


def format_value(value: Any) -> str:
    """Return a value as field errors print it."""
    return go_quote(value) if isinstance(value, str) else go_json(value)


def json_value(value: Any) -> FormattedValue:
    """Format a value of a named Go type, such as TaintEffect: errors print it as JSON, even if it is a string."""
    return FormattedValue(value, go_json(value))


def struct_value(value: Any, struct: Any) -> FormattedValue:
    """Format a value as `struct`, its form inside the API server, where most fields have their Go names."""
    return FormattedValue(value, go_json(struct))


def go_json(value: Any) -> str:
    """Return JSON as Go's encoding/json writes it, with angle brackets and ampersands escaped."""
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"), default=str).translate(_HTML_ESCAPES)


def go_quote(text: str) -> str:
    """Return a string as Go's `%q` prints it."""
    if text.isprintable() and '"' not in text and "\\" not in text:
        return f'"{text}"'
    return '"' + "".join(map(_escape, text)) + '"'


def _escape(character: str) -> str:
    if character in _ESCAPES:
        return _ESCAPES[character]
    if character.isprintable():
        return character
    code = ord(character)
    if code < 0x20 or code == 0x7F:
        return f"\\x{code:02x}"
    if 0xD800 <= code <= 0xDFFF:
        return "\ufffd"
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"
