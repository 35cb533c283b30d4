# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exact resource quantities.

Upstream stores an int64 with a decimal scale or, if that overflows, a big decimal. The two round differently in a few
cases, so `Quantity.big` records which one applies. Source: k8s.io/apimachinery `pkg/api/resource` (0.28 - 0.38).
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from decimal import Decimal
from functools import lru_cache
from typing import Optional

from . import amount
from .amount import MAX_DIGIT_SPAN, MAX_INT64, MIN_INT64

DECIMAL_SI = "DecimalSI"
BINARY_SI = "BinarySI"
DECIMAL_EXPONENT = "DecimalExponent"

_NANO, _MILLI = -9, -3
_INT64_DIGITS = 18
_MAX_DIGITS = MAX_DIGIT_SPAN // 2

BAD_FORM = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
BAD_SUFFIX = "unable to parse quantity's suffix"
BAD_NUMBER = "unable to parse numeric part of quantity"

_SCANNER = re.compile(r"([+-]?)(0*)([0-9]*)(?:\.([0-9]*))?([eEinumkKMGTP]*[-+]?[0-9]*)")
_EXPONENT = re.compile(r"[+-]?[0-9]+")
_DECIMAL = {"n": -9, "u": -6, "m": -3, "": 0, "k": 3, "M": 6, "G": 9, "T": 12, "P": 15, "E": 18}
_BINARY = {"Ki": 10, "Mi": 20, "Gi": 30, "Ti": 40, "Pi": 50, "Ei": 60}
_DECIMAL_SUFFIX = {exponent: suffix for suffix, exponent in _DECIMAL.items()}
_BINARY_SUFFIX = {0: "", **{exponent: suffix for suffix, exponent in _BINARY.items()}}


class QuantityError(ValueError):
    """An invalid quantity. The message is the API server's."""


class Quantity:
    """The number `mantissa` x 10^`exponent` and its output format. Comparisons ignore the format."""

    __slots__ = ("_text", "big", "exponent", "format", "mantissa")

    def __init__(
        self, mantissa: int, exponent: int = 0, format_: str = DECIMAL_SI, big: bool = False, text: Optional[str] = None
    ) -> None:
        self.mantissa = mantissa
        self.exponent = exponent
        self.format = format_
        self.big = big
        self._text = text

    def canonical(self) -> str:
        """Return the quantity as the API server prints it."""
        if self._text is None:
            self._text = _canonical(self)
        return self._text

    def value(self) -> int:
        """Return the value in units, rounded away from zero and clamped to int64."""
        return self._scaled(0)

    def milli_value(self) -> int:
        """Return the value in thousandths, rounded away from zero and clamped to int64."""
        return self._scaled(_MILLI)

    def _scaled(self, scale: int) -> int:
        convert = amount.scaled_negative_value if self.big and self.mantissa < 0 else amount.scaled_value
        return convert(self.mantissa, self.exponent, scale)

    def rounded_to_milli(self) -> Quantity:
        """Round up to thousandths, as API defaulting does (pkg/apis/core/v1 SetDefaults_ResourceList)."""
        if self.exponent >= _MILLI:
            return self
        return Quantity(amount.round_away(self.mantissa, _MILLI - self.exponent), _MILLI, self.format, self.big)

    def sign(self) -> int:
        """Return -1, 0 or 1."""
        return (self.mantissa > 0) - (self.mantissa < 0)

    def compare(self, other: Quantity) -> int:
        """Return -1, 0 or 1 if this quantity is less than, equal to or greater than the other."""
        left, right, _exponent = amount.align(self.mantissa, self.exponent, other.mantissa, other.exponent)
        return (left > right) - (left < right)

    def __add__(self, other: Quantity) -> Quantity:
        """Return the sum in the format of this quantity or, if that is zero, of the other."""
        format_ = self.format if self.mantissa else other.format
        mantissa, exponent = amount.add(self.mantissa, self.exponent, other.mantissa, other.exponent)
        big = self.big or other.big or not MIN_INT64 <= mantissa <= MAX_INT64
        return Quantity(mantissa, exponent, format_, big)

    def __neg__(self) -> Quantity:
        return Quantity(-self.mantissa, self.exponent, self.format, self.big)

    def __sub__(self, other: Quantity) -> Quantity:
        return self + -other

    def __bool__(self) -> bool:
        return self.mantissa != 0

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Quantity) and self.compare(other) == 0

    def __lt__(self, other: Quantity) -> bool:
        return self.compare(other) < 0

    def __le__(self, other: Quantity) -> bool:
        return self.compare(other) <= 0

    def __gt__(self, other: Quantity) -> bool:
        return self.compare(other) > 0

    def __ge__(self, other: Quantity) -> bool:
        return self.compare(other) >= 0

    def __hash__(self) -> int:
        return hash(amount.normalize(self.mantissa, self.exponent))

    def __str__(self) -> str:
        return self.canonical()

    def __repr__(self) -> str:
        return f"Quantity({self.canonical()!r})"


ZERO = Quantity(0, text="0")


def parse_quantity(value: object) -> Quantity:
    """Parse a decoded YAML or JSON value as the API server does, or raise `QuantityError`. Null is zero."""
    if isinstance(value, str):
        return _parse(str(value))
    if value is None:
        return ZERO
    if isinstance(value, bool) or not isinstance(value, (int, float)):
        raise QuantityError(BAD_FORM)
    return _parse(_json_number(value))


def total(quantities: Iterable[Quantity]) -> Quantity:
    """Return the sum in the format of the first quantity that is not zero."""
    return sum(quantities, ZERO)


def multiply(quantity: Quantity, count: int) -> Quantity:
    """Return the exact product, by repeated doubling."""
    product = ZERO
    while count > 0:
        if count & 1:
            product += quantity
        quantity, count = quantity + quantity, count >> 1
    return product


def _json_number(number: float) -> str:
    """Format a number like Go's encoding/json. Integers beyond 64 bits become floats."""
    if isinstance(number, int) and not abs(number) >> 64:
        return str(number)
    try:
        number = float(number)
    except OverflowError:
        return "inf"
    if number and not 1e-6 <= abs(number) < 1e21:
        return re.sub(r"e([+-])0([0-9])$", r"e\1\2", repr(number)).replace(".0e", "e")
    text = repr(number)
    if "e" in text:
        return format(Decimal(text), "f")
    return text.removesuffix(".0")


@lru_cache(maxsize=16384)
def _parse(text: str) -> Quantity:
    text = text.strip(" ")
    match = _SCANNER.fullmatch(text)
    if not text or match is None:
        raise QuantityError(BAD_FORM)
    sign, zeros, integer, decimals, suffix = match.groups(default="")
    base, exponent, format_ = _parse_suffix(suffix)
    number = integer or "0"
    if len(number) + len(decimals) > _MAX_DIGITS:
        raise QuantityError(BAD_NUMBER)
    quantity = _parse_int64(text, sign, number + decimals, len(decimals), (base, exponent, format_))
    if quantity is not None:
        return quantity
    if not (zeros or integer or decimals):
        raise QuantityError(BAD_NUMBER)
    return _parse_big_decimal(sign == "-", int(number + decimals), -len(decimals), (base, exponent, format_))


def _parse_suffix(suffix: str) -> tuple[int, int, str]:
    if suffix in _DECIMAL:
        return 10, _DECIMAL[suffix], DECIMAL_SI
    if suffix in _BINARY:
        return 2, _BINARY[suffix], BINARY_SI
    digits = suffix[1:]
    if suffix[0] in "eE" and _EXPONENT.fullmatch(digits) and MIN_INT64 <= int(digits[:40]) <= MAX_INT64:
        return 10, (int(digits) + (1 << 31)) % (1 << 32) - (1 << 31), DECIMAL_EXPONENT
    raise QuantityError(BAD_SUFFIX)


def _parse_int64(text: str, sign: str, digits: str, decimals: int, unit: tuple[int, int, str]) -> Optional[Quantity]:
    """Return None if upstream needs a big decimal. Text that upstream takes for canonical stays (`1.500`, `+5`)."""
    base, exponent, format_ = unit
    factor, scale = 1, exponent - decimals
    precision = _INT64_DIGITS - len(digits)
    if base == 2:
        factor, scale = 1 << exponent, 0
        precision = -1 if decimals else 15 - len(digits) - exponent * 3 // 10 - 1
    if precision < 0 or scale < _NANO:
        return None
    number = int(digits)
    if number * factor > MAX_INT64:
        return None
    canonical = number & 7 != 0 if base == 2 else scale % 3 == 0 and digits[-3:] != "000" and digits[0] != "0"
    mantissa = -number * factor if sign == "-" else number * factor
    return Quantity(mantissa, scale, format_, text=text if canonical else None)


def _parse_big_decimal(negative: bool, mantissa: int, exponent: int, unit: tuple[int, int, str]) -> Quantity:
    """Round away from zero to nano precision, and cap binary values at int64."""
    base, shift, format_ = unit
    if base == 10:
        exponent += shift
    else:
        mantissa <<= shift
    if exponent < _NANO:
        mantissa, exponent = amount.round_away(mantissa, _NANO - exponent), _NANO
    elif exponent < _INT64_DIGITS:
        mantissa, exponent = mantissa * 10 ** (exponent - _NANO), _NANO
    if base == 2:
        if mantissa > MAX_INT64 * 10**-exponent:
            mantissa, exponent = MAX_INT64, 0
        elif 0 < mantissa < 10**-exponent:
            format_ = DECIMAL_SI
    return Quantity(-mantissa if negative else mantissa, exponent, format_, big=True)


def _canonical(quantity: Quantity) -> str:
    if not quantity.mantissa:
        return "0"
    if quantity.format == BINARY_SI:
        integer = _as_integer(quantity)
        if integer is not None and not -1024 < integer < 1024:
            power = 0
            while integer % 1024 == 0:
                integer //= 1024
                power += 10
            return f"{integer}{_BINARY_SUFFIX.get(power, '')}"
    mantissa, exponent = amount.normalize(quantity.mantissa, quantity.exponent)
    places = exponent % 3
    mantissa, exponent = mantissa * 10**places, exponent - places
    if quantity.format == DECIMAL_EXPONENT:
        return f"{mantissa}e{exponent}" if exponent else str(mantissa)
    return f"{mantissa}{_DECIMAL_SUFFIX.get(exponent, '')}"


def _as_integer(quantity: Quantity) -> Optional[int]:
    """Return None if there is a fraction. Numbers with too many digits are clamped to int64."""
    if quantity.exponent > _MAX_DIGITS:
        return quantity.value()
    if quantity.exponent >= 0:
        return int(quantity.mantissa * 10**quantity.exponent)
    number, remainder = divmod(quantity.mantissa, 10**-quantity.exponent)
    return None if remainder else number
