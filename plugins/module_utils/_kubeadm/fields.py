# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare and change the configuration documents of Kubernetes field by field."""

from __future__ import annotations

import copy
import json
import re
from collections.abc import Collection, Iterable, Mapping
from typing import Any, NamedTuple

from .._base.errors import InputError, Problem

Document = Mapping[str, Any]
Path = tuple[str, ...]
Fields = Mapping[Path, Any]

SANS = "certSANs"
# Each name in these lists is a field, whose value is the list of the entries with that name. A flag can repeat.
NAMED_LISTS = ("extraArgs", "extraEnvs", "extraVolumes")

# Go's time.ParseDuration.
_UNITS = {"ns": 1e-9, "us": 1e-6, "µs": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600}
_DURATION_PART = re.compile(rf"(\d+(?:\.\d+)?)({'|'.join(_UNITS)})")
_SECRET_VARIABLE = re.compile(r"PASS|SECRET|TOKEN|KEY$", re.IGNORECASE)
_SECRET_FIELD = re.compile(r"extraEnvs|header|pass|secret|token(?!-expiration)|credential|key$", re.IGNORECASE)
_URL_WITH_USER = re.compile(r"://[^/\s]*@")


class Change(NamedTuple):
    """None stands for a field that is not set."""

    path: Path
    old: Any
    new: Any

    @property
    def name(self) -> str:
        return ".".join(self.path)


def flatten(document: Document, parent: Path = ()) -> dict[Path, Any]:
    """Return the fields that are set. Raise InputError if one of kubeadm's lists has another form."""
    fields: dict[Path, Any] = {}
    for key, value in document.items():
        path = (*parent, str(key))
        if value is None:
            continue
        if key == SANS:
            fields.update(((*path, name), True) for name in _names(path, value))
        elif key in NAMED_LISTS:
            for name, entry in zip(_names(path, value), value):
                fields.setdefault((*path, name), []).append(entry)
        elif isinstance(value, Mapping):
            fields.update(flatten(value, path))
        else:
            fields[path] = value
    return fields


def _names(path: Path, value: Any) -> list[str]:
    names: list[Any] = [_name(entry, path[-1]) for entry in value] if isinstance(value, list) else [None]
    if not all(isinstance(name, str) for name in names):
        expected = "a list of names and addresses" if path[-1] == SANS else "a list of mappings, each with a name"
        raise InputError([Problem(".".join(path), json.dumps(value), expected)])
    return names


def _name(entry: Any, key: str) -> Any:
    return entry if key == SANS else entry.get("name") if isinstance(entry, Mapping) else None


def changes(current: Fields, desired: Fields, paths: Collection[Path]) -> list[Change]:
    """Return those of the paths whose values differ by more than Go's way to write them."""
    found = (Change(path, current.get(path), desired.get(path)) for path in sorted(paths))
    return [change for change in found if _normalized(change.old) != _normalized(change.new)]


def _normalized(value: Any) -> Any:
    """Go writes 30m as 30m0s, and omits the empty fields of a volume."""
    if isinstance(value, str) and value and not _DURATION_PART.sub("", value):
        return round(sum(float(number) * _UNITS[unit] for number, unit in _DURATION_PART.findall(value)), 9), "s"
    if isinstance(value, list):
        return [{k: v for k, v in each.items() if v} if isinstance(each, Mapping) else each for each in value]
    return value


def with_changes(document: Document, applied: Iterable[Change]) -> dict[str, Any]:
    """Return a copy of the document with the new values."""
    result = copy.deepcopy(dict(document))
    for path, _old, new in applied:
        is_entry = len(path) > 1 and path[-2] in (SANS, *NAMED_LISTS)
        *parents, key = path[:-1] if is_entry else path
        section = result
        for name in parents:
            if not isinstance(section.get(name), dict):
                section[name] = {}
            section = section[name]
        if is_entry:
            others = [entry for entry in section.get(key) or [] if _name(entry, key) != path[-1]]
            section[key] = others + ([] if new is None else [path[-1]] if key == SANS else new)
        elif new is None:
            section.pop(key, None)
        else:
            section[key] = new
    return result


def as_diff(title: str, shown: Collection[Change]) -> list[dict[str, str]]:
    """Return a diff in Ansible's format, with one line for each field that is set; none without changes."""

    def lines(side: str) -> str:
        return "".join(_diff_line(change, side) for change in shown if getattr(change, side) is not None)

    diff = {"before_header": title, "after_header": title, "before": lines("old"), "after": lines("new")}
    return [diff] if shown else []


def _diff_line(change: Change, side: str) -> str:
    text = value_text(getattr(change, side))
    is_secret = _URL_WITH_USER.search(text) or ("extraEnvs" in change.path and _SECRET_VARIABLE.search(change.path[-1]))
    return f"{change.name}: {f'({side} secret)' if is_secret else text}\n"


def change_text(change: Change) -> str:
    """Return "maxPods 110 → 150". Unlike a diff, a plan is in every log, so it omits each value that may be secret."""
    old, new = value_text(change.old), value_text(change.new)
    if _SECRET_FIELD.search(change.name) or _URL_WITH_USER.search(f"{old} {new}"):
        return f"{change.name} changes"
    if change.path[-2:-1] == (SANS,):
        return f"{SANS} {'gets' if change.new else 'loses'} {change.path[-1]}"
    return f"{change.name} {old} → {new}"


def value_text(value: Any) -> str:
    """Return a value for a message. Of a flag or a variable, that is only its value."""
    if isinstance(value, list) and value and all(isinstance(each, Mapping) and "value" in each for each in value):
        return ", ".join(str(each["value"]) for each in value)
    return (
        "the default"
        if value is None
        else value
        if value and isinstance(value, str)
        else json.dumps(value, sort_keys=True)
    )
