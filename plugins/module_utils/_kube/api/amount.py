# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exact decimal amounts: an integer mantissa times a power of ten.

Rounding follows k8s.io/apimachinery `pkg/api/resource` (amount.go, scale_int.go).
"""

from __future__ import annotations

MAX_INT64 = (1 << 63) - 1
MIN_INT64 = -MAX_INT64 - 1
# Digits further apart than this are not added: Python prints at most 4,300 of them.
MAX_DIGIT_SPAN = 2000


def pow10(places: int) -> int:
    """Return 10^`places`."""
    return int(10**places)


def round_away(number: int, places: int) -> int:
    """Return `number` / 10^`places`, rounded away from zero."""
    if places > MAX_DIGIT_SPAN:
        return (number > 0) - (number < 0)
    quotient, remainder = divmod(abs(number), pow10(places))
    quotient += remainder > 0
    return -quotient if number < 0 else quotient


def align(left: int, left_exponent: int, right: int, right_exponent: int) -> tuple[int, int, int]:
    """Return both mantissas and their common exponent. If they are too far apart, the smaller one becomes 0."""
    if left_exponent == right_exponent:
        return left, right, left_exponent
    distance = left_exponent - right_exponent
    if not left or (right and distance < -MAX_DIGIT_SPAN):
        return 0, right, right_exponent
    if not right or distance > MAX_DIGIT_SPAN:
        return left, 0, left_exponent
    if distance > 0:
        return left * pow10(distance), right, right_exponent
    return left, right * pow10(-distance), left_exponent


def add(left: int, left_exponent: int, right: int, right_exponent: int) -> tuple[int, int]:
    """Return the sum as mantissa and exponent. It is exact up to about 1,800 digits."""
    left, right, exponent = align(left, left_exponent, right, right_exponent)
    mantissa = left + right
    if mantissa.bit_length() > 3 * MAX_DIGIT_SPAN:
        return round_away(mantissa, MAX_DIGIT_SPAN // 2), exponent + MAX_DIGIT_SPAN // 2
    return mantissa, exponent


def normalize(mantissa: int, exponent: int) -> tuple[int, int]:
    """Move all factors of ten into the exponent. Zero is (0, 0)."""
    if not mantissa:
        return 0, 0
    while mantissa % 10 == 0:
        mantissa //= 10
        exponent += 1
    return mantissa, exponent


def scaled_value(mantissa: int, exponent: int, scale: int) -> int:
    """Return the amount in units of 10^`scale`, rounded away from zero and clamped to int64."""
    places = exponent - scale
    number = round_away(mantissa, -places) if places < 0 else mantissa * pow10(min(places, 20))
    return max(MIN_INT64, min(MAX_INT64, number))


def scaled_negative_value(mantissa: int, exponent: int, scale: int) -> int:
    """Scale a negative big decimal like upstream's scaledValue: wrap to 64 bits, then round up (`-0.1Ki` is -101)."""
    places = scale - exponent
    if places < 0:
        return max(MIN_INT64, mantissa * pow10(min(-places, 20)))
    wrapped = (mantissa + (1 << 63)) % (1 << 64) - (1 << 63)
    number, remainder = divmod(abs(wrapped), pow10(min(places, 20)))
    return (-number if wrapped < 0 else number) + (remainder > 0)
