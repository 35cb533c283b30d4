# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate values that are a number or a percentage, such as `maxSurge`.

Upstream: kubernetes `pkg/apis/apps/validation/validation.go` ValidatePositiveIntOrPercent, IsNotMoreThan100Percent.
"""

from __future__ import annotations

from typing import Union

from ..api.selectors import parse_int64
from .context import ValidationContext
from .field import json_value
from .formats import percent_errors

IntOrString = Union[int, str]


def validate_int_or_percent(context: ValidationContext, value: IntOrString, path: str) -> None:
    if isinstance(value, str):
        context.errors.invalid_each(path, json_value(value), percent_errors(value))
    else:
        context.errors.non_negative(path, value)


def validate_max_100_percent(context: ValidationContext, value: IntOrString, path: str) -> None:
    if isinstance(value, str) and not percent_errors(value) and int_or_percent_value(value) > 100:
        context.errors.invalid(path, json_value(value), "must not be greater than 100%")


def int_or_percent_value(value: IntOrString) -> int:
    """Return the number without its percent sign, or 0 if there is none (getIntOrPercentValue)."""
    if not isinstance(value, str):
        return int(value)
    return parse_int64(value if percent_errors(value) else value[:-1]) or 0
