# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check values against the scalar types of the Kubernetes API; check.py explains the type codes."""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping
from typing import Any, Callable

from ...api.objects import integer
from ...api.quantity import QuantityError, parse_quantity

TypeCheck = Callable[[Any, "list[bool]"], bool]
"""Returns whether a value has the type, and appends to the list for each unknown field."""

_TIME = re.compile(
    r"\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]?\d|2[0-3])[:][0-5]\d[:][0-5]\d([.,]\d+)?(Z|[+-]\d\d:\d\d)"
)


def is_string(value: Any, _unknown: Any = None) -> bool:
    return isinstance(value, str)


def _integer_check(limit: int) -> TypeCheck:
    def matches(value: Any, _unknown: Any = None) -> bool:
        number = integer(value)
        return number is not None and -limit <= number < limit

    return matches


def _is_quantity(value: Any, _unknown: Any = None) -> bool:
    try:
        parse_quantity(value)
    except QuantityError:
        return False
    return True


def _is_time(value: Any, _unknown: Any = None) -> bool:
    return isinstance(value, str) and _TIME.fullmatch(value) is not None


def _is_micro_time(value: Any, _unknown: Any = None) -> bool:
    return _is_time(value) and re.search(r"[.,]\d{6}\D", value) is not None


def _is_base64(value: Any, _unknown: Any = None) -> bool:
    """Follow Go's encoding/json, which ignores line breaks, and also accepts a list of bytes."""
    if isinstance(value, list):
        return all(item is None or integer(item) in range(256) for item in value)
    if not isinstance(value, str):
        return False
    joined = value.replace("\r", "").replace("\n", "")
    return len(joined) % 4 == 0 and re.fullmatch(r"[A-Za-z0-9+/]*={0,2}", joined) is not None


def decode_bytes(value: Any) -> bytes:
    """Return the content of a field that has passed the check for base64."""
    return base64.b64decode(value) if isinstance(value, str) else bytes(int(item or 0) for item in value or ())


_is_int32 = _integer_check(1 << 31)

CHECKS: Mapping[str, TypeCheck] = {
    "b": lambda value, _unknown: isinstance(value, bool),
    "i": _is_int32,
    "j": lambda _value, _unknown: True,
    "l": _integer_check(1 << 63),
    "m": _is_micro_time,
    "q": _is_quantity,
    "s": is_string,
    "t": _is_time,
    "x": lambda value, unknown: isinstance(value, str) or _is_int32(value, unknown),
    "y": _is_base64,
}
EXPECTED: Mapping[str, str] = {
    "b": "true or false",
    "i": "an integer of 32 bits",
    "j": "anything",
    "l": "an integer of 64 bits",
    "m": "a time such as 2026-01-31T12:00:00.000000Z",
    "q": "a quantity",
    "s": "a string",
    "t": "a time such as 2026-01-31T12:00:00Z",
    "x": "an integer of 32 bits or a string",
    "y": "base64",
}
