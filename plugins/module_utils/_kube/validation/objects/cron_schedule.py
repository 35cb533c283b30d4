# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the schedule of a CronJob (github.com/robfig/cron v3 `parser.go` ParseStandard)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple, Optional

from ..field import Messages, go_quote


class _Bounds(NamedTuple):
    minimum: int
    maximum: int
    names: Mapping[str, int] = {}


_MONTHS = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"]
_DAYS = ["sun", "mon", "tue", "wed", "thu", "fri", "sat"]
_FIELDS = (
    _Bounds(0, 59),
    _Bounds(0, 23),
    _Bounds(1, 31),
    _Bounds(1, 12, {name: number for number, name in enumerate(_MONTHS, 1)}),
    _Bounds(0, 6, {name: number for number, name in enumerate(_DAYS)}),
)
_DESCRIPTORS = frozenset(["@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly"])
_UNITS = frozenset(["ns", "us", "µs", "μs", "ms", "s", "m", "h"])
_DURATION_PART = re.compile(r"([0-9]*)(\.([0-9]*))?([^0-9.]*)")
_INTEGER = re.compile(r"[+-]?[0-9]+")


def schedule_errors(schedule: str) -> Messages:
    """Return the parser's first error, if there is one."""
    try:
        _parse_schedule(schedule)
    except ValueError as error:
        return (str(error),)
    return ()


def _parse_schedule(schedule: str) -> None:
    if schedule.startswith(("TZ=", "CRON_TZ=")):
        if " " not in schedule:
            raise ValueError("invalid schedule format: runtime error: slice bounds out of range [:-1]")
        schedule = schedule.partition(" ")[2].strip()
    if schedule.startswith("@every "):
        message = _duration_error(schedule.removeprefix("@every "))
        if message:
            raise ValueError(f"failed to parse duration {schedule}: time: {message}")
    elif schedule.startswith("@"):
        if schedule not in _DESCRIPTORS:
            raise ValueError(f"unrecognized descriptor: {schedule}")
    else:
        fields = schedule.split()
        if len(fields) != len(_FIELDS):
            raise ValueError(f"expected exactly {len(_FIELDS)} fields, found {len(fields)}: [{' '.join(fields)}]")
        for field, bounds in zip(fields, _FIELDS):
            for expression in filter(None, field.split(",")):
                _parse_range(expression, bounds)


def _duration_error(text: str) -> Optional[str]:
    """Return the error of Go's time.ParseDuration for a text such as `1h30m`."""
    rest = text[1:] if text[:1] in ("+", "-") else text
    if rest == "0":
        return None
    if not rest:
        return f"invalid duration {go_quote(text)}"
    while rest:
        match = _DURATION_PART.match(rest)
        if match is None or not (match[1] or match[3]):
            return f"invalid duration {go_quote(text)}"
        unit = match[4]
        if not unit:
            return f"missing unit in duration {go_quote(text)}"
        if unit not in _UNITS:
            return f"unknown unit {go_quote(unit)} in duration {go_quote(text)}"
        rest = rest[match.end() :]
    return None


def _parse_range(expression: str, bounds: _Bounds) -> None:
    """Parse an expression such as `*`, `mon` or `1-5/2` (getRange)."""
    span, *steps = expression.split("/")
    low, *high = span.split("-")
    start, end = bounds.minimum, bounds.maximum
    if low not in ("*", "?"):
        start = _parse_int_or_name(low, bounds.names)
        if len(high) > 1:
            raise ValueError(f"too many hyphens: {expression}")
        if high:
            end = _parse_int_or_name(high[0], bounds.names)
        elif not steps:
            end = start
    if len(steps) > 1:
        raise ValueError(f"too many slashes: {expression}")
    step = _parse_int_or_name(steps[0], {}) if steps else 1
    if start < bounds.minimum:
        raise ValueError(f"beginning of range ({start}) below minimum ({bounds.minimum}): {expression}")
    if end > bounds.maximum:
        raise ValueError(f"end of range ({end}) above maximum ({bounds.maximum}): {expression}")
    if start > end:
        raise ValueError(f"beginning of range ({start}) beyond end of range ({end}): {expression}")
    if not step:
        raise ValueError(f"step of range should be a positive number: {expression}")


def _parse_int_or_name(text: str, names: Mapping[str, int]) -> int:
    if text.lower() in names:
        return names[text.lower()]
    if not _INTEGER.fullmatch(text):
        raise ValueError(f"failed to parse int from {text}: strconv.Atoi: parsing {go_quote(text)}: invalid syntax")
    if len(text) > 18:
        raise ValueError(f"failed to parse int from {text}: strconv.Atoi: parsing {go_quote(text)}: value out of range")
    if int(text) < 0:
        raise ValueError(f"negative number ({int(text)}) not allowed: {text}")
    return int(text)
