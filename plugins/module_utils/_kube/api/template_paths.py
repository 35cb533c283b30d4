# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Paths to the pod templates of custom resources, in a subset of JMESPath.

Supported: names (`spec.template`), quoted names (`spec."pod-template"`), indexes (`[0]`, `[-1]`), wildcards for lists
(`spec.workers[*].template`, `[]`) and mappings (`spec.replicas.*.template`), and lists of paths (`[spec.a, spec.b]`).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, Optional, Union

from ..._base.errors import InputError, Problem

Step = Union[str, int, "_Wildcard"]
Path = tuple[Step, ...]

_TOKEN = re.compile(r'\s*(?:([A-Za-z_][A-Za-z0-9_-]*)|"((?:[^"\\]|\\.)+)"|\[\s*(-?[0-9]{1,9}|\*|)\s*\]|(\*))')


class _Wildcard(NamedTuple):
    of_list: bool


class PathMatch(NamedTuple):
    """A value, its field path, and the values that contain it, innermost first."""

    path: str
    value: Any
    parents: tuple[Any, ...] = ()


def parse_template_paths(paths: object) -> dict[str, tuple[Path, ...]]:
    """Parse a mapping of kinds to paths, or raise an `InputError` with all invalid paths."""
    if paths is None:
        return {}
    place = "pod_template_paths"
    if not isinstance(paths, Mapping):
        raise InputError([Problem(place, f"{type(paths).__name__} found", "a mapping of kinds to paths")])
    parsed = {str(kind): _parse_paths(str(text)) for kind, text in paths.items()}
    if invalid := [kind for kind in paths if not parsed[str(kind)]]:
        expected = "a path such as spec.template, spec.workers[*].template or spec.replicas.*.template"
        raise InputError([Problem(f"{place}.{kind}", _describe_path(paths[kind]), expected) for kind in invalid])
    return parsed


def _describe_path(path: object) -> str:
    """Do not quote a mapping or a list, which may have a password."""
    return f"{type(path).__name__} found" if isinstance(path, (Mapping, list)) else f'invalid path "{path}"'


def find_values(document: Any, paths: tuple[Path, ...]) -> Iterator[PathMatch]:
    """Yield the values at the paths, ordered by path and then by position in the document."""
    for path in paths:
        yield from _walk(document, path, "")


def _walk(value: Any, path: Path, place: str, parents: tuple[Any, ...] = ()) -> Iterator[PathMatch]:
    if not path:
        if value is not None:
            yield PathMatch(place, value, parents)
        return
    for name, entry in _children(value, path[0]):
        below = place + name if name.startswith("[") or not place else f"{place}.{name}"
        yield from _walk(entry, path[1:], below, (value, *parents))


def _children(value: Any, step: Step) -> Iterator[tuple[str, Any]]:
    if isinstance(step, _Wildcard):
        if step.of_list and isinstance(value, list):
            yield from ((f"[{index}]", entry) for index, entry in enumerate(value))
        elif not step.of_list and isinstance(value, Mapping):
            yield from ((str(name), entry) for name, entry in value.items())
    elif isinstance(step, int):
        if isinstance(value, list) and -len(value) <= step < len(value):
            yield f"[{step % len(value)}]", value[step]
    elif isinstance(value, Mapping) and step in value:
        yield step, value[step]


def _parse_paths(text: str) -> tuple[Path, ...]:
    """Parse one path or a list such as `[a, b]`. The result is empty if any path is invalid."""
    text = text.strip()
    is_list = text.startswith("[") and text.endswith("]") and not _parse_path(text)
    paths = tuple(map(_parse_path, text[1:-1].split(",") if is_list else [text]))
    return paths if all(paths) else ()


def _parse_path(text: str) -> Path:
    text = text.removeprefix("$.").rstrip()
    steps: list[Step] = []
    while match := _TOKEN.match(text):
        steps.append(_step(*match.groups()))
        text = text[match.end() :]
        if not text:
            return tuple(steps)
        if text[0] not in ".[" or text.startswith(".["):
            break
        text = text.removeprefix(".")
    return ()


def _step(name: Optional[str], quoted: Optional[str], index: Optional[str], star: Optional[str]) -> Step:
    if name is not None:
        return name
    if quoted is not None:
        return re.sub(r"\\(.)", r"\1", quoted)
    if index:
        return _Wildcard(of_list=True) if index == "*" else int(index)
    return _Wildcard(of_list=star is None)
