# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Numbers that can be shares as well, such as `25%`, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/apps/validation/validation.go` ValidatePositiveIntOrPercent, IsNotMoreThan100Percent,
getIntOrPercentValue (1.28 - 1.37).
"""

from __future__ import annotations

from typing import Union

from ..api.selectors import parse_int64
from .context import ValidationContext
from .field import FormattedValue, go_json
from .formats import percent

Amount = Union[int, str]


def check_amount(review: ValidationContext, amount: Amount, path: str) -> None:
    """A text is a share, and a number is not negative."""
    if isinstance(amount, str):
        review.errors.invalid_each(path, amount_shown(amount), percent(amount))
    else:
        review.errors.non_negative(path, amount)


def check_at_most_all(review: ValidationContext, amount: Amount, path: str) -> None:
    if isinstance(amount, str) and not percent(amount) and number(amount) > 100:
        review.errors.invalid(path, amount_shown(amount), "must not be greater than 100%")


def number(amount: Amount) -> int:
    """The number before a percent sign, or the number itself; a text that is neither is what Go's Atoi makes of it."""
    if not isinstance(amount, str):
        return int(amount)
    digits = amount if percent(amount) else amount[:-1]
    found = parse_int64(digits)
    return 0 if found is None else found


def amount_shown(amount: Amount) -> FormattedValue:
    return FormattedValue(amount, go_json(amount))
