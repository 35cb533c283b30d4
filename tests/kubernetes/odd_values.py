# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd values for fuzzing. Wherever they appear in an object, they must not cause a traceback."""

from __future__ import annotations

import copy
import random
from typing import Any


def nested(depth: int, as_list: bool) -> Any:
    value: Any = []
    for dummy in range(depth):
        value = [value] if as_list else {"a": value}
    return value


ODD: tuple[Any, ...] = (
    None,
    True,
    False,
    0,
    -1,
    2**31,
    2**63,
    -(2**63) - 1,
    10**400,
    0.1,
    1e308,
    float("inf"),
    float("nan"),
    "",
    " ",
    "\x00",
    "\ud800",
    "é\u0301",
    "\u202e",
    "🙂" * 300,
    "a" * 100_000,
    "1e99999999999",
    "9" * 5000,
    "metadata.labels['",
    "..",
    "/",
    [],
    [None],
    [[]],
    {},
    {"": ""},
    {None: 1},
    {1: 2},
    nested(90, True),
    nested(90, False),
    b"bytes",
    (1, 2),
    object(),
)


SAME_TYPE = 0.6
"""The probability that an odd value has the type of the one it replaces, and so passes the schema check."""


def places(value: Any, found: list[tuple[Any, Any]]) -> list[tuple[Any, Any]]:
    """Collect each (collection, key) pair below a value."""
    entries = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for key, item in list(entries):
        found.append((value, key))
        places(item, found)
    return found


def spoil(value: dict[str, Any], source: random.Random) -> None:
    """Insert one to three odd values at random positions."""
    for dummy in range(source.randint(1, 3)):
        found = places(value, [])
        owner, key = source.choice(found)
        same_type = [value for value in ODD if type(value) is type(owner[key])]
        odd = copy.deepcopy(source.choice(same_type if same_type and source.random() < SAME_TYPE else ODD))
        if isinstance(owner, dict) and source.random() < 0.1:
            owner[odd if isinstance(odd, (str, int, float, bool, type(None))) else "odd"] = odd
        else:
            owner[key] = odd
