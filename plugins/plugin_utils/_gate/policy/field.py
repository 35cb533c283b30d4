# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Typed access to the values of a policy or waiver."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from difflib import get_close_matches
from typing import Any, NamedTuple

from ....module_utils._base.errors import Problem

_KIND = re.compile(r"[A-Z][A-Za-z0-9-]*(\.[a-z0-9-]+)*")


class Field(NamedTuple):
    """A value with its path.

    For an invalid value, the methods add to `problems` and return a placeholder, so one pass finds all problems.
    """

    value: Any
    path: str
    problems: list[Problem]

    def report(self, found: str, expected: str) -> None:
        """Add a problem at this path."""
        self.problems.append(Problem(self.path, found, expected))

    def require(self, valid: object, expected: str) -> bool:
        """Report the value unless it is `valid`, and return whether it is."""
        if not valid:
            self.report(_describe(self.value), expected)
        return bool(valid)

    def get(self, key: str, default: Any = None) -> Field:
        """Return the field below a key."""
        value = self.value.get(key, default) if isinstance(self.value, Mapping) else default
        return Field(value, f"{self.path}.{key}" if self.path else str(key), self.problems)

    def mapping(self, keys: Collection[str], allow_empty: bool = True) -> bool:
        """Return whether the value is a mapping, and report its unknown keys."""
        valid = isinstance(self.value, Mapping) and (allow_empty or self.value)
        if valid:
            for key in self.value:
                if key not in keys:
                    self.get(key).report("no such key", suggest(str(key), keys))
        return self.require(valid, f"a mapping with some of {', '.join(sorted(keys))}")

    def elements(self) -> list[Field]:
        """Return the elements of an optional list."""
        if self.value is None or not self.require(isinstance(self.value, (list, tuple)), "a list"):
            return []
        return [Field(value, f"{self.path}[{index}]", self.problems) for index, value in enumerate(self.value)]

    def string(self) -> str:
        """Return a non-empty string."""
        stripped = self.value.strip() if isinstance(self.value, str) else ""
        self.require(stripped, "a non-empty string")
        return stripped

    def strings(self) -> tuple[str, ...]:
        """Return one or more non-empty strings."""
        values = self.value if isinstance(self.value, (list, tuple)) else [self.value]
        valid = values and all(isinstance(value, str) and value for value in values)
        return tuple(values) if self.require(valid, "a string or a list of strings") else ()

    def kinds(self) -> tuple[str, ...]:
        """Return a list of kinds, each as `Kind` or `Kind.group`."""
        expected = "a kind such as TrainJob or TrainJob.trainer.kubeflow.org"
        return tuple(each.value for each in self.elements() if each.require(_KIND.fullmatch(str(each.value)), expected))

    def choice(self, choices: Collection[str]) -> str:
        """Return one of the choices."""
        valid = isinstance(self.value, str) and self.value in choices
        return self.value if self.require(valid, suggest(str(self.value), choices)) else ""

    def choices(self, choices: Collection[str]) -> tuple[str, ...]:
        """Return one or more of the choices."""
        return tuple(value for value in self.strings() if self._replace(value=value).choice(choices))

    def positive_int(self) -> int:
        """Return an integer of at least 1."""
        valid = isinstance(self.value, int) and not isinstance(self.value, bool) and self.value >= 1
        return self.value if self.require(valid, "a positive integer") else 1

    def flag(self) -> bool:
        """Return a flag that is either true or omitted."""
        return self.require(self.value is True, "true, or omit the key")


def closest(name: str, names: Iterable[str], cutoff: float = 0.6) -> str:
    """Return the most similar name, or an empty string."""
    return next(iter(get_close_matches(name, names, n=1, cutoff=cutoff)), "")


def suggest(name: str, names: Collection[str]) -> str:
    """Return the most similar name, or list all names."""
    return closest(name, names) or f"one of {', '.join(sorted(names))}"


def _describe(value: Any) -> str:
    if value is None:
        return "not set"
    if isinstance(value, str):
        return f'"{value}"'
    return str(value).lower() if isinstance(value, (int, float)) or not value else f"a {type(value).__name__}"
