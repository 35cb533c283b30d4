# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Name a value by its type, where an error must not quote it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

_NAMES = {Mapping: "a mapping", list: "a list", str: "a string", bool: "a boolean", int | float: "a number"}


def type_name(value: Any) -> str:
    """Return a text such as `a mapping`."""
    if value is None:
        return "null"
    return next((name for kind, name in _NAMES.items() if isinstance(value, kind)), f"a {type(value).__name__}")
