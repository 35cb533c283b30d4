# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd values for fuzzing, and functions that insert them into objects."""

from __future__ import annotations

import copy

NUMBERS = [True, False, 0, -1, 1, 2**63, 10**400, 1.5, float("nan"), float("inf"), 1e300]
TEXTS = ["", "x", "1Gi", "-1", "1e999999999", "9" * 3000, "ä\u2028", "\ud800", "a" * 100_000, "\x00", "1e10000000"]
LISTS = [[], [None], [[]], [{}], ["x"], (1, 2), b"x"]
MAPPINGS = [{}, {"": None}, {"a": {}}, {"cpu": None}, {"cpu": {}}, {1: 2}, {None: 1}, {"requests": 5}]
ODD = [None, *NUMBERS, *TEXTS, *LISTS, *MAPPINGS]


def paths(value, path=()):
    """Yield every path in a value, including the empty one."""
    yield path
    entries = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    for name, entry in entries:
        yield from paths(entry, (*path, name))


def replaced(value, path, odd):
    """Return a copy with another value at a path."""
    if not path:
        return odd
    result = copy.copy(value)
    result[path[0]] = replaced(value[path[0]], path[1:], odd)
    return result


def count_rejected(target, seeds):
    """Return how many seeds were rejected. An unexpected exception names its seed."""
    return sum(_run_seed(target, seed) for seed in seeds)


def _run_seed(target, seed):
    try:
        return target(seed)
    except Exception as error:
        raise AssertionError(f"seed {seed}") from error
