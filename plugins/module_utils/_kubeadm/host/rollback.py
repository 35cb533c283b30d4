# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Undo a setting with which a component does not become healthy."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from ..._base.errors import InputError, Problem


@contextmanager
def rollback_on_error(roll_back: Callable[[], None]) -> Iterator[None]:
    """If the block raises InputError or OSError, call `roll_back`, and raise InputError with both outcomes."""
    try:
        yield
    except (InputError, OSError) as error:
        try:
            roll_back()
            outcome = Problem("new settings", "rolled back on this node", "other settings in the inventory")
        except (InputError, OSError) as second:
            found = "; ".join(f"{problem.place}: {problem.found}" for problem in _problems(second))
            outcome = Problem("rollback", found, "a healthy component; see quorum.kube.status")
        raise InputError([*_problems(error), outcome]) from error


def _problems(error: InputError | OSError) -> tuple[Problem, ...]:
    if isinstance(error, InputError):
        return error.problems
    return (Problem(str(error.filename or "the host"), str(error.strerror), "success"),)
