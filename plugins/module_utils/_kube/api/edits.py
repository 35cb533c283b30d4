# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of a manifest, and the fixes that consist of them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional, Union

from .findings import Subject
from .objects import items, mapping

REMOVE = None  # As in a merge patch, null removes a field.
OR_SENTENCE = ". Or "  # separates long alternatives; the text report starts a line for each
_SEGMENT = re.compile(r"\[([^\]]*)\]|([^.\[\]]+)")  # the index or key in brackets, or else the name
_REMOVED = object()


class Edit(NamedTuple):
    """Advice, and the new value of each field that it changes in `subject`, by default the finding's object."""

    text: str
    changes: Mapping[str, Any]
    subject: Optional[Subject] = None


class EditingFix(str):
    """The text of a fix, which remembers its alternatives so that the gate can try those that are edits."""

    alternatives: Sequence[Union[str, Edit]]
    separator: str
    fallback: str  # the advice if no alternative passes its trial


def either(*alternatives: Union[str, Edit], separator: str = ", or ", fallback: str = "") -> EditingFix:
    """Return the fix that offers the alternatives. A text is advice that needs a decision, or another object."""
    fix = EditingFix(separator.join(each.text if isinstance(each, Edit) else each for each in alternatives))
    fix.alternatives, fix.separator, fix.fallback = alternatives, separator, fallback
    return fix


def edit(text: str, field: str, value: Any) -> EditingFix:
    """Return the fix that changes one field."""
    return either(Edit(text, {field: value}))


def field_keys(field: str) -> list[str]:
    """Split a field path such as `spec.ports[0].name` or `metadata.labels[example.com/app]`."""
    return [index or name for index, name in _SEGMENT.findall(field)]


def value_at(value: Any, field: str) -> Any:
    """Return the value at a field path, or None."""
    for key in field_keys(field):
        value = value[int(key)] if _is_index(key, value) else mapping(value).get(key)
    return value


def with_changes(value: Any, changes: Mapping[str, Any]) -> Any:
    """Return a copy with new values at these field paths. All indexes refer to the lists before any removal."""
    return _changed(value, [(field_keys(field), new) for field, new in changes.items()])


def _changed(value: Any, changes: Sequence[tuple[list[str], Any]]) -> Any:
    by_key: dict[str, list[tuple[list[str], Any]]] = {}
    for keys, new in changes:
        if not keys:
            return _REMOVED if new is REMOVE else new
        by_key.setdefault(keys[0], []).append((keys[1:], new))
    if not isinstance(value, (dict, list)) and all(new is REMOVE for _keys, new in changes):
        return _REMOVED if value is None else value
    fields = {str(index): each for index, each in enumerate(value)} if isinstance(value, list) else mapping(value)
    merged = {**fields, **{key: _changed(fields.get(key), below) for key, below in by_key.items()}}
    kept = {key: each for key, each in merged.items() if each is not _REMOVED}
    return list(kept.values()) if isinstance(value, list) else kept


def _is_index(key: str, value: Any) -> bool:
    return key.isdigit() and int(key) < len(items(value))
