# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose a chart's version by a range, as Helm does. Source: Masterminds/semver 3.4, "Checking Version Constraints"."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterable

SEMVER_PREFIX = "semver "  # of a revision that is a range of tags. The name of a reference cannot have a space.
_VERSION = re.compile(r"v?(\d{1,18})(?:\.(\d{1,18}))?(?:\.(\d{1,18}))?(-[\w.-]+)?(?:\+[\w.-]+)?")
_EXACT = re.compile(r"v?\d+\.\d+\.\d+(-[\w.-]+)?(\+[\w.-]+)?")
_CONDITION = re.compile(
    r"(!=|>=|<=|=>|=<|~>|[=<>~^]?) {0,8}v?((?:\d{1,18}|[xX*])(?:\.(?:\d{1,18}|[xX*])){0,2})(-[\w.-]+)?"
)
_COMPARISONS: dict[str, Callable[[tuple[int, ...], tuple[int, ...]], bool]] = {
    "": operator.eq,
    "=": operator.eq,
    "!=": operator.ne,
    ">": operator.gt,
    "<": operator.lt,
    ">=": operator.ge,
    "=>": operator.ge,
    "<=": operator.le,
    "=<": operator.le,
}


def is_exact(version: str) -> bool:
    """Return whether a text is one version, such as `v1.2.0`, and not a range such as `1.2`."""
    return _EXACT.fullmatch(version) is not None


def best_version(versions: Iterable[str], wanted: str) -> str | None:
    """Return the highest version that `wanted` allows, or None. A prerelease counts only if it is wanted exactly."""
    allowed = {}
    for version in versions:
        if version.removeprefix("v") == wanted.removeprefix("v"):
            return version
        match = _VERSION.fullmatch(version)
        if match and not match[4]:
            numbers = tuple(int(number or 0) for number in match.groups()[:3])
            if any(_is_in_range(numbers, alternative) for alternative in (wanted or "*").split("||")):
                allowed[numbers] = version
    return allowed[max(allowed)] if allowed else None


def _is_in_range(numbers: tuple[int, ...], conditions: str) -> bool:
    conditions = re.sub(r"(?<!\S)(\S+) - (\S+)", r">=\1 <=\2", conditions).partition("+")[0]
    if _CONDITION.sub("", conditions).strip(", ") or not conditions.strip(", "):
        return False
    return all(_meets(numbers, *condition) for condition in _CONDITION.findall(conditions))


def _meets(numbers: tuple[int, ...], sign: str, version: str, prerelease: str) -> bool:
    """Only the numbers that the condition writes are compared, so `<=1.2` includes 1.2.9."""
    bound = tuple(map(int, re.findall(r"\d+", re.split(r"[xX*]", version)[0])))
    own = numbers[: len(bound)]
    if sign in ("~", "~>"):
        return own >= bound and own[:2] == bound[:2]
    if sign == "^":
        fixed = next((index + 1 for index, number in enumerate(bound) if number), len(bound))
        return own >= bound and own[:fixed] == bound[:fixed]
    if prerelease:  # It precedes the release with the same numbers.
        return _COMPARISONS[sign]((*own, 1), (*bound, 0))
    return _COMPARISONS[sign](own, bound)
