# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Format mappings as TOML 1.0, and read them back."""

from __future__ import annotations

import json
import re
import tomllib
from collections.abc import Mapping
from typing import Any

_BARE_KEY = re.compile(r"[A-Za-z0-9_-]+")


def format_toml(value: Mapping[str, Any]) -> str:
    """Return the document. Keys are sorted, so equal values give equal text. Raise ValueError for another type."""
    return "\n".join(_table(value, ())).strip() + "\n"


def parse_toml(text: str) -> dict[str, Any]:
    """Return the document, or an empty one if the text is no TOML."""
    try:
        return dict(tomllib.loads(text))
    except tomllib.TOMLDecodeError:
        return {}


def _table(table: Mapping[str, Any], path: tuple[str, ...]) -> list[str]:
    pairs = {key: value for key, value in _sorted(table) if not isinstance(value, Mapping)}
    subtables = {key: value for key, value in _sorted(table) if isinstance(value, Mapping)}
    lines = []
    if path and (pairs or not subtables):
        lines += ["", f"[{'.'.join(map(_key, path))}]"]
    lines += [f"{_key(key)} = {_value(value, (*path, key))}" for key, value in pairs.items()]
    for key, inner in subtables.items():
        lines += _table(inner, (*path, key))
    return lines


def _sorted(table: Mapping[str, Any]) -> list[tuple[str, Any]]:
    return sorted(((str(key), value) for key, value in table.items()), key=lambda item: item[0])


def _key(key: str) -> str:
    return key if _BARE_KEY.fullmatch(key) else _basic_string(key)


def _basic_string(text: str) -> str:
    # TOML requires the escapes of JSON, and one for DEL.
    return json.dumps(str(text), ensure_ascii=False).replace("\x7f", "\\u007f")


def _value(value: Any, path: tuple[str, ...]) -> str:
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, str):
        return _basic_string(value)
    if isinstance(value, (int, float)):
        return json.dumps(value)
    if isinstance(value, Mapping):
        pairs = (f"{_key(key)} = {_value(inner, (*path, key))}" for key, inner in _sorted(value))
        return f"{{ {', '.join(pairs)} }}" if value else "{}"
    if isinstance(value, (list, tuple)):
        return f"[{', '.join(_value(inner, path) for inner in value)}]"
    raise ValueError(f"{'.'.join(path)}: {value!r} (expected a TOML string, number, boolean, array or table)")
