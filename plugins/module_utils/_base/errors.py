# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Problems in the user's input, collected so that one run reports all of them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple, TypeVar

Value = TypeVar("Value")


class Problem(NamedTuple):
    """An invalid input: where it is, what was found and what is expected."""

    place: str
    found: str
    expected: str

    def __str__(self) -> str:
        return f"{self.place}: {self.found} (expected {self.expected})"


class InputError(ValueError):
    """All problems of an input. It is raised before anything changes."""

    def __init__(self, problems: Sequence[Problem]) -> None:
        super().__init__("\n".join(str(problem) for problem in problems))
        self.problems = tuple(problems)


class RefusalError(InputError):
    """Problems that only the user can solve, such as an invalid setting. `site` then stops before its first role."""


class ProblemCollector:
    """Collects the problems of several parts of an input."""

    def __init__(self) -> None:
        self.problems: list[Problem] = []

    def collect(self, read: Callable[[], Value], fallback: Value) -> Value:
        """Return `read()`. If it raises an `InputError`, record the problems and return `fallback`."""
        try:
            return read()
        except InputError as error:
            self.problems += error.problems
            return fallback

    def raise_if_any(self) -> None:
        """Raise one `InputError` with all distinct problems."""
        if self.problems:
            raise InputError(list(dict.fromkeys(self.problems)))
