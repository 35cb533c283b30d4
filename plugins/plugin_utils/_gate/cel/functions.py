# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The functions that Kubernetes adds to CEL (k8s.io/apiserver 0.37, `pkg/cel/library`), except for `authorizer`.

The runtime has no custom types. A quantity, address, network, URL, version or format is therefore a map with one key,
whose value is a canonical text, so that `==` works.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from fractions import Fraction
from functools import partial
from ipaddress import IPv4Address, IPv4Interface, IPv6Address, IPv6Interface, ip_address, ip_interface, ip_network
from typing import Any
from urllib.parse import parse_qs, quote, unquote

from ....module_utils._kube.api.cel import Evaluate, NotEvaluatedError, replace_paths
from ....module_utils._kube.api.names import (
    dns1035_label_errors,
    dns1123_label_errors,
    dns1123_subdomain_errors,
    label_key_errors,
    label_value_errors,
    mask_trailing_dash,
)
from ....module_utils._kube.api.quantity import QuantityError, parse_quantity
from ....module_utils._kube.api.versions import default_feature_gates
from ....module_utils._kube.validation.custom.string_formats import has_format

Value = dict[str, str]
Overloads = dict[str, Callable[..., Any]]
"""Implementations by signature: `receiver(parameters) result`."""

_URL = re.compile(
    r"(?:(?P<scheme>[A-Za-z][-+.A-Za-z0-9]*)://(?:[-\w.~:]*@)?"
    r"(?P<host>(?P<name>[-\w.~]*|\[[0-9a-fA-F:]+\])(?::(?P<port>\d*))?))?"
    r"(?P<path>/(?:[-\w.~$&+,/:;=@ ]|%[0-9a-fA-F]{2})*)?(?:\?(?P<query>[-\w.~&+,/:=@ ]*))?",
    re.ASCII,
)
_NUMBER = "0|[1-9][0-9]{0,17}"
_PRERELEASE = f"(?:{_NUMBER}|[0-9]*[-A-Za-z][-0-9A-Za-z]*)"
_SEMVER = re.compile(
    rf"(({_NUMBER})\.({_NUMBER})\.({_NUMBER})(?:-({_PRERELEASE}(?:\.{_PRERELEASE})*))?)"
    r"(?:\+[-0-9A-Za-z]+(?:\.[-0-9A-Za-z]+)*)?"
)
_GROUPS = re.compile(r"\\Q.*?(?:\\E|$)|\\.|\[\^?\]?(?:\[:\^?\w+:\]|\\.|[^\]\\])*\]|(\((?:\?P?<\w+>|(?!\?)))", re.DOTALL)
_VALIDATE = re.compile(r"(?<![\w.])(format\.\w+\(\))\s*\.validate\(((?:[^()]|\([^()]*\))*)\)")
_RENAMED = {".indexOf": ".firstPosition", ".lastIndexOf": ".lastPosition"}
_MAX_EXPONENT = 100


class KubernetesError(ValueError):
    """An error that the function also returns in the API server. The runtime recognizes its prefix."""

    def __init__(self, message: str) -> None:
        super().__init__(f"kubernetes: {message}")


def kubernetes_functions(evaluate: Evaluate) -> dict[str, Overloads]:
    """Return the overloads of each function. `evaluate` provides RE2, which takes linear time."""

    def find(text: str, pattern: str) -> object:
        plain = _GROUPS.sub(lambda match: "(?:" if match[1] else match[0], pattern)  # It would return a group.
        return evaluate("regex.extract(self, params).orValue('')", {"self": text, "params": plain})

    def find_all(text: str, pattern: str, limit: int = -1) -> list[str]:
        if evaluate("''.matches(self)", {"self": pattern}) or re.search(r"(?<!\[)\^|\$|\\[AbBz]", pattern):
            raise NotEvaluatedError("findAll with an anchor or an empty match")
        found: list[str] = []
        while len(found) != limit and (match := str(find(text, pattern))):
            found.append(match)
            text = text.partition(match)[2]
        return found

    return {
        **_LISTS,
        **_QUANTITIES,
        **_ADDRESSES,
        **_URLS,
        **_VERSIONS,
        **{f"format.{name}": {"() map": partial(dict, format=name)} for name in _FORMATS},
        "formatErrors": {"map(string) list": lambda value, text: list(_FORMATS[value["format"]](text))},
        "find": {"string(string) string": find},
        "findAll": {"string(string) list": find_all, "string(string int) list": find_all},
        "compareTo": {"map(map) int": _compare},
        "isGreaterThan": {"map(map) bool": lambda left, right: _compare(left, right) > 0},
        "isLessThan": {"map(map) bool": lambda left, right: _compare(left, right) < 0},
    }


def with_renamed_calls(expression: str) -> str:
    """Rewrite the calls that Python cannot serve: overloads of the runtime's functions, and optional results."""
    expression = replace_paths(expression, lambda path: _RENAMED.get(path, ""))
    expression = re.sub(r"\bstring(?=\((ip|cidr)\()", "addressText", expression)
    return _VALIDATE.sub(r"optional.ofNonZeroValue(\1.formatErrors(\2))", expression)


def _succeeds(parse: Callable[..., object]) -> Callable[..., bool]:
    def check(*arguments: Any) -> bool:
        try:
            parse(*arguments)
        except KubernetesError:
            return False
        return True

    return check


def _compare(left: Value, right: Value) -> int:
    key: Callable[[Value], Any] = _amount if "quantity" in left else _precedence
    return int(key(left) > key(right)) - int(key(left) < key(right))


def _extreme(choose: Callable[[list[Any]], Any], name: str) -> Overloads:
    def extreme(values: list[Any]) -> Any:
        if not values:
            raise KubernetesError(f"{name} called on empty list")
        return choose(values)

    return {"list() dyn": extreme}


def _position(choose: Callable[..., int], search: Callable[[str, str], int]) -> Overloads:
    def in_list(values: list[Any], wanted: Any) -> int:
        return choose((index for index, each in enumerate(values) if each == wanted), default=-1)

    items = ("bool", "double", "int", "string")
    return {"string(string) int": search, **{f"list({each}) int": in_list for each in items}}


_LISTS: dict[str, Overloads] = {
    "firstPosition": _position(min, str.find),
    "isSorted": {"list() bool": lambda values: values == sorted(values)},
    "lastPosition": _position(max, str.rfind),
    "max": _extreme(max, "max"),
    "min": _extreme(min, "min"),
    "sum": Overloads({"list() dyn": sum}),
}


def _quantity(text: str) -> Value:
    try:
        quantity = parse_quantity(text if text == text.strip() else "?")  # Only JSON may have spaces around it.
    except QuantityError as error:
        raise KubernetesError(str(error)) from None
    if abs(quantity.exponent) > _MAX_EXPONENT:
        raise NotEvaluatedError(f"the quantity {text} is too large")
    return {"quantity": str(quantity.mantissa * Fraction(10) ** quantity.exponent)}


def _amount(value: Value | int) -> Fraction:
    return Fraction(value if isinstance(value, int) else value["quantity"])


def _integer(value: Value) -> int:
    amount = _amount(value)
    if amount.denominator != 1 or abs(amount) >= 1 << 63:
        raise KubernetesError("cannot convert value to integer")
    return int(amount)


def _addition(sign: int) -> Overloads:
    def add(left: Value, right: Value | int) -> Value:
        return {"quantity": str(_amount(left) + sign * _amount(right))}

    return {"map(map) map": add, "map(int) map": add}


_QUANTITIES: dict[str, Overloads] = {
    "add": _addition(1),
    "asApproximateFloat": {"map() double": lambda value: float(_amount(value))},
    "asInteger": {"map() int": _integer},
    "isInteger": {"map() bool": _succeeds(_integer)},
    "isQuantity": {"(string) bool": _succeeds(_quantity)},
    "quantity": {"(string) map": _quantity},
    "sign": {"(map) int": lambda value: _compare(value, {"quantity": "0"})},
    "sub": _addition(-1),
}


def _ip(text: str) -> Value:
    try:
        address = ip_address(text)
    except ValueError:
        address = None
    if address is None or "%" in text or getattr(address, "ipv4_mapped", None):
        raise KubernetesError(f'IP Address "{text}" parse error during conversion from string')
    return {"ip": str(address)}


def _cidr(text: str) -> Value:
    address, _slash, bits = text.partition("/")
    if not (_succeeds(_ip)(address) and re.fullmatch(_NUMBER, bits) and int(bits) <= ip_address(address).max_prefixlen):
        raise KubernetesError("network address parse error during conversion from string")
    return {"cidr": str(ip_interface(text))}


def _address(value: Value | str) -> IPv4Address | IPv6Address:
    return ip_address((_ip(value) if isinstance(value, str) else value)["ip"])


def _prefix(value: Value | str) -> IPv4Interface | IPv6Interface:
    return ip_interface((_cidr(value) if isinstance(value, str) else value)["cidr"])


def _contains_cidr(outer: Value, inner: Value | str) -> bool:
    network, other = _prefix(outer).network, _prefix(inner).network
    return other.network_address in network and other.prefixlen >= network.prefixlen


def _is_global_unicast(value: Value) -> bool:
    address = _address(value)
    is_special = address.is_unspecified or address.is_loopback or address.is_multicast or address.is_link_local
    return not is_special and str(address) != "255.255.255.255"


def _is_link_local_multicast(value: Value) -> bool:
    address = _address(value)
    is_ipv6 = address.version == 6 and int(address) >> 112 & 0xFF0F == 0xFF02
    return is_ipv6 or address in ip_network("224.0.0.0/24")


_ADDRESSES: dict[str, Overloads] = {
    "addressText": {"(map) string": lambda value: value.get("ip") or value["cidr"]},
    "cidr": {"(string) map": _cidr},
    "containsCIDR": dict.fromkeys(["map(map) bool", "map(string) bool"], _contains_cidr),
    "containsIP": dict.fromkeys(
        ["map(map) bool", "map(string) bool"], lambda value, address: _address(address) in _prefix(value).network
    ),
    "family": {"map() int": lambda value: _address(value).version},
    "ip": {"(string) map": _ip, "map() map": lambda value: {"ip": str(_prefix(value).ip)}},
    "ip.isCanonical": {"(string) bool": lambda text: _ip(text)["ip"] == text},
    "isCIDR": {"(string) bool": _succeeds(_cidr)},
    "isGlobalUnicast": {"map() bool": _is_global_unicast},
    "isIP": {"(string) bool": _succeeds(_ip)},
    "isLinkLocalMulticast": {"map() bool": _is_link_local_multicast},
    "isLinkLocalUnicast": {"map() bool": lambda value: _address(value).is_link_local},
    "isLoopback": {"map() bool": lambda value: _address(value).is_loopback},
    "isMask": {"map() bool": lambda value: _prefix(value).ip == _prefix(value).network.network_address},
    "isUnspecified": {"map() bool": lambda value: _address(value).is_unspecified},
    "masked": {"map() map": lambda value: {"cidr": str(_prefix(value).network)}},
    "prefixLength": {"map() int": lambda value: _prefix(value).network.prefixlen},
}


def _url(text: str) -> Value:
    """Accept the usual forms, and reject what is certain to fail in Go's `url.ParseRequestURI`."""
    if text != "*" and not re.match(r"/|[A-Za-z][-+.A-Za-z0-9]*:", text):
        raise KubernetesError("URL parse error during conversion from string")
    if text.startswith("//") or not _URL.fullmatch(text):
        raise NotEvaluatedError("the URL has an unusual form")
    return {"url": text}


def _url_part(name: str, convert: Callable[[str], object] = str, result: str = "string") -> Overloads:
    def part(value: Value) -> object:
        match = _URL.fullmatch(value["url"])
        return convert((match and match[name]) or "")

    return {f"map() {result}": part}


_URLS: dict[str, Overloads] = {
    "getEscapedPath": _url_part("path", lambda path: quote(unquote(path), "$&+,/:;=@") if " " in path else path),
    "getHost": _url_part("host"),
    "getHostname": _url_part("name", lambda name: name.strip("[]")),
    "getPort": _url_part("port"),
    "getQuery": _url_part("query", lambda query: parse_qs(query, keep_blank_values=True), "map"),
    "getScheme": _url_part("scheme", str.lower),
    "isURL": {"(string) bool": _succeeds(_url)},
    "url": {"(string) map": _url},
}


def _semver(text: str, normalize: bool = False) -> Value:
    if normalize:
        parts = [re.sub("^0+(?=[0-9])", "", each) for each in text.removeprefix("v").split(".", 2)]
        text = ".".join([*parts, "0", "0"][:3])
    if not (match := _SEMVER.fullmatch(text)):
        raise KubernetesError(f'"{text}" is not a semantic version')
    return {"semver": match[1]}


def _precedence(value: Value) -> tuple[Any, ...]:
    numbers, _dash, prerelease = value["semver"].partition("-")
    names = [(0, int(each), "") if each.isdigit() else (1, 0, each) for each in prerelease.split(".")]
    return (*map(int, numbers.split(".")), not prerelease, names)


_VERSIONS: dict[str, Overloads] = {
    "isSemver": dict.fromkeys(["(string) bool", "(string bool) bool"], _succeeds(_semver)),
    "major": {"map() int": lambda value: _precedence(value)[0]},
    "minor": {"map() int": lambda value: _precedence(value)[1]},
    "patch": {"map() int": lambda value: _precedence(value)[2]},
    "semver": Overloads.fromkeys(["(string) map", "(string bool) map"], _semver),
}


def _schema_format(name: str, message: str) -> Callable[[str], Sequence[str]]:
    return lambda text: () if has_format(text, name) else (message,)


_FORMATS: dict[str, Callable[[str], Sequence[str]]] = {
    "byte": _schema_format("byte", "invalid base64"),
    "date": _schema_format("date", "invalid date"),
    "datetime": _schema_format("datetime", "invalid datetime"),
    "dns1035Label": dns1035_label_errors,
    "dns1035LabelPrefix": lambda text: dns1035_label_errors(mask_trailing_dash(text)),
    "dns1123Label": dns1123_label_errors,
    "dns1123LabelPrefix": lambda text: dns1123_label_errors(mask_trailing_dash(text)),
    "dns1123Subdomain": dns1123_subdomain_errors,
    "dns1123SubdomainPrefix": lambda text: dns1123_subdomain_errors(mask_trailing_dash(text)),
    "labelValue": partial(label_value_errors, gates=default_feature_gates()),
    "qualifiedName": partial(label_key_errors, gates=default_feature_gates()),
    "uri": _schema_format("uri", "invalid URI"),
    "uuid": _schema_format("uuid", "does not match the UUID format"),
}
