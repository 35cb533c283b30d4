# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The errors of Go's encoding/json (`scanner.go`), which the API server returns for registry credentials."""

from __future__ import annotations

import re
from typing import Callable

from ..field import go_quote

_SPACE = re.compile(r"[ \t\r\n]*")
_OPEN_STRING = re.compile(r'"(?:[^"\\\x00-\x1f]|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4})*')
_NUMBER = re.compile(r"-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?")
_LITERALS = {"t": "true", "f": "false", "n": "null"}
_TYPES = {"[": "array", '"': "string", "t": "bool", "f": "bool"}


def json_object_error(data: bytes) -> str:
    """Return why the data is neither a JSON object nor null, or an empty string. It quotes at most one character."""
    scanner = _Scanner(data.decode("latin-1"))
    first = scanner.peek()
    try:
        scanner.value()
        if scanner.peek():
            raise scanner.error("after top-level value")
    except ValueError as error:
        return str(error)
    except RecursionError:
        return "exceeded max depth"
    if first in "{n":
        return ""
    return f"json: cannot unmarshal {_TYPES.get(first, 'number')} into Go value of type map[string]interface {{}}"


class _Scanner:
    def __init__(self, source: str) -> None:
        self._source = source
        self._position = 0

    def peek(self) -> str:
        self._match(_SPACE)
        return self._source[self._position : self._position + 1]

    def error(self, place: str) -> ValueError:
        if self._position == len(self._source):
            return ValueError("unexpected end of JSON input")
        character = self._source[self._position]
        quoted = {"'": "\\'", '"': '"'}.get(character) or go_quote(character)[1:-1]
        return ValueError(f"invalid character '{quoted}' {place}")

    def value(self) -> None:
        first = self.peek()
        if self._accept("{"):
            self._items(self._member, "}", "after object key:value pair")
        elif self._accept("["):
            self._items(self.value, "]", "after array element")
        elif self._match(_OPEN_STRING):
            if self._accept("\\"):
                raise self.error("in string escape code")
            self._expect('"', "in string literal")
        elif first in _LITERALS:
            for letter in _LITERALS[first]:
                self._expect(letter, f"in literal {_LITERALS[first]} (expecting '{letter}')")
        elif not self._match(_NUMBER):
            raise self.error("in numeric literal" if self._accept("-") else "looking for beginning of value")

    def _items(self, scan_item: Callable[[], None], end: str, place: str) -> None:
        if self.peek() != end:
            scan_item()
            while self.peek() and self._accept(","):
                scan_item()
        self._expect(end, place)

    def _member(self) -> None:
        if self.peek() != '"':
            raise self.error("looking for beginning of object key string")
        self.value()
        self._match(_SPACE)
        self._expect(":", "after object key")
        self.value()

    def _match(self, pattern: re.Pattern[str]) -> bool:
        if match := pattern.match(self._source, self._position):
            self._position = match.end()
        return match is not None

    def _accept(self, character: str) -> bool:
        found = self._source.startswith(character, self._position)
        self._position += found
        return found

    def _expect(self, character: str, place: str) -> None:
        if not self._accept(character):
            raise self.error(place)
