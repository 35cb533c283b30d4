# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The values of `format` that kube-apiserver knows. It ignores all others.

Upstream (1.37): apiextensions-apiserver `pkg/apiserver/validation/formats.go`, kube-openapi `pkg/validation/strfmt`.
"""

from __future__ import annotations

import re
from calendar import monthrange
from typing import Callable

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ...api.versions import FeatureGates
from ..formats import cidr_errors, ip_errors
from .patterns import compile_pattern

_HEX = "[0-9a-f]"
_UUID = f"{_HEX}{{8}}-?{_HEX}{{4}}-?%s{_HEX}{{3}}-?%s{_HEX}{{3}}-?{_HEX}{{12}}"
_MAC = rf"({_HEX}{{2}}[-:])+{_HEX}{{2}}|({_HEX}{{4}}\.)+{_HEX}{{4}}|{_HEX}+"
_COLOR = r"\s*(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\s*"
_ATOMS = r'[^\s"(),.:;<>@\[\\\]]+(\.[^\s"(),.:;<>@\[\\\]]+)*'
_MAILBOX = rf'({_ATOMS}|"[^"]+")@({_ATOMS}|\[.+\])'
_HOST = r"0-9\pS\pL"
_HOSTNAME = rf"^[{_HOST}](-?[{_HOST}]{{0,62}})$|^([{_HOST}]([-{_HOST}]{{0,61}}[{_HOST}])?\.)+\pL{{2,63}}$"
_UNITS = r"([nuµm]?s|[mhdw]|hr|wk)(?![a-z])|nano|micro|milli|sec|min|hour|day|week"
_CARD = r"4\d{12}(\d{3})?|5[1-5]\d{14}|6(011|5\d\d)\d{12}|3[47]\d{13}|3(0[0-5]|[68]\d)\d{11}|(2131|1800|35\d{3})\d{11}"
_NUMBER_FORMATS = {"integer": ("int32", "int64"), "number": ("float", "double")}


def known_format(schema: Object, gates: FeatureGates) -> str:
    """Return the format of a schema, or an empty string if the API server ignores it."""
    name, type_ = str(schema.get("format", "")), schema.get("type") or "string"
    if type_ != "string" and gates.has("formats of schemas depend on the type"):
        return name if name in _NUMBER_FORMATS.get(type_, ()) else ""
    is_too_new = name.startswith("k8s") and not gates.has("schemas have formats for names")
    return name if name.replace("-", "") in _FORMATS and not is_too_new else ""


def has_format(text: str, name: str) -> bool:
    """Return whether a string has a format. Every string has the formats of numbers."""
    check = _FORMATS.get(name.replace("-", ""))
    return check is None or bool(check(text))


def _matches(pattern: str) -> Callable[[str], object]:
    return lambda text: re.fullmatch(pattern, text, re.ASCII | re.IGNORECASE | re.DOTALL)


def _is_date(text: str, rest: str = "") -> bool:
    match = re.fullmatch(r"(?ai)(\d{4})-(0[1-9]|1[0-2])-(\d\d)" + rest, text)
    return match is not None and 1 <= int(match[3]) <= monthrange(int(match[1]), int(match[2]))[1]


def _is_isbn(text: str, length: int) -> bool:
    digits = re.sub(r"[\s-]", "", text)
    form, weights, modulus = ("[0-9]{9}[0-9X]", [*range(1, 11)], 11) if length == 10 else ("[0-9]{13}", [1, 3] * 7, 10)
    checksum = sum("0123456789X".find(digit) * weight for digit, weight in zip(digits, weights))
    return re.fullmatch(form, digits) is not None and checksum % modulus == 0


def _is_card(text: str) -> bool:
    digits = re.sub("[^0-9]", "", text)
    luhn = sum(sum(divmod(int(digit) << index % 2, 10)) for index, digit in enumerate(reversed(digits)))
    return re.fullmatch(_CARD, digits) is not None and luhn % 10 == 0


_FORMATS: dict[str, Callable[[str], object]] = {
    "bsonobjectid": _matches(f"{_HEX}{{24}}"),
    "byte": _matches("(?=.)([a-z0-9+/]{4})*([a-z0-9+/]{2}==|[a-z0-9+/]{3}=)?"),
    "cidr": lambda text: not cidr_errors(text, strict=False),
    "creditcard": _is_card,
    "date": _is_date,
    "datetime": lambda text: _is_date(text, r"t([01]\d|2[0-3])(:[0-5]\d){2}(.\d+)?(z|[+-]\d\d:\d\d)"),
    "duration": _matches(rf"[+-]?0|.*\d\.?\s*({_UNITS}).*"),
    "email": _matches(rf"\s*({_MAILBOX}|[^<]*<{_MAILBOX}>)\s*(\(.*\))?"),
    "hexcolor": _matches(f"#?({_HEX}{{3}}){{1,2}}"),
    "hostname": lambda text: len(text) <= 255 and compile_pattern(_HOSTNAME)(text),
    "ipv4": lambda text: "." in text and not ip_errors(text, strict=False),
    "ipv6": lambda text: ":" in text and not ip_errors(text, strict=False),
    "isbn": lambda text: _is_isbn(text, 10) or _is_isbn(text, 13),
    "isbn10": lambda text: _is_isbn(text, 10),
    "isbn13": lambda text: _is_isbn(text, 13),
    "k8slongname": lambda text: not dns1123_subdomain_errors(text),
    "k8sshortname": lambda text: not dns1123_label_errors(text),
    "mac": lambda text: len(re.sub("[-:.]", "", text)) in (12, 16, 40) and _matches(_MAC)(text),
    "password": lambda _text: True,
    "rgbcolor": _matches(rf"rgb\({_COLOR},{_COLOR},{_COLOR}\)"),
    "ssn": _matches(r"\d{3}[- ]\d\d[- ]\d{4}"),
    "uri": _matches(r"\*|(/|[a-z][-+.a-z0-9]*:(?!//[^/?]*[ {|}]))[^\0-\x1f\x7f]*"),
    "uuid": _matches(_UUID % (_HEX, _HEX)),
    "uuid3": _matches(_UUID % ("3", _HEX)),
    "uuid4": _matches(_UUID % ("4", "[89ab]")),
    "uuid5": _matches(_UUID % ("5", "[89ab]")),
}
