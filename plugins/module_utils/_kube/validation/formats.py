# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Formats of ports, variable names, keys, headers, addresses and paths.

Each `*_errors` function returns the API server's messages about a value, or none if it is valid.
Upstream: k8s.io/apimachinery `pkg/util/validation/{validation,ip}.go`.
"""

from __future__ import annotations

import re
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_network
from typing import Optional, Union

from ..api.names import byte_length, max_len_error, regex_error
from .field import Messages

_PORT_NAME = re.compile(r"[-a-z0-9]+")
_ENV_VAR_NAME = "[-._a-zA-Z][-._a-zA-Z0-9]*"
_UNDERSCORE_LABEL = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?"
_UNDERSCORE_SUBDOMAIN = f"{_UNDERSCORE_LABEL}(\\.{_UNDERSCORE_LABEL})*"


def port_number_errors(port: int) -> Messages:
    return () if 1 <= port <= 65535 else ("must be between 1 and 65535, inclusive",)


@lru_cache(maxsize=4096)
def port_name_errors(name: str) -> Messages:
    messages = list(_length_errors(name, 15))
    if not _PORT_NAME.fullmatch(name):
        messages.append("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)")
    if not re.search("[a-z]", name):
        messages.append("must contain at least one letter (a-z)")
    if "--" in name:
        messages.append("must not contain consecutive hyphens")
    if name.startswith("-") or name.endswith("-"):
        messages.append("must not begin or end with a hyphen")
    return tuple(messages)


def port_number_or_name_errors(port: Union[int, str]) -> Messages:
    return port_name_errors(port) if isinstance(port, str) else port_number_errors(port)


@lru_cache(maxsize=4096)
def env_var_name_errors(name: str) -> Messages:
    rule = (
        "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', "
        "and must not start with a digit"
    )
    return _regex_errors(name, rule, _ENV_VAR_NAME, "my.env-name", "MY_ENV.NAME", "MyEnvName1") + _chdir_errors(name)


@lru_cache(maxsize=4096)
def relaxed_env_var_name_errors(name: str) -> Messages:
    if name.isascii() and name.isprintable() and "=" not in name:
        return ()
    return ("a valid environment variable name must consist only of printable ASCII characters other than '='",)


@lru_cache(maxsize=4096)
def config_map_key_errors(key: str) -> Messages:
    rule = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'"
    messages = _regex_errors(key, rule, "[-._a-zA-Z0-9]+", "key.name", "KEY_NAME", "key-name")
    return _length_errors(key, 253) + messages + _chdir_errors(key)


def c_identifier_errors(name: str) -> Messages:
    rule = (
        "a valid C identifier must start with alphabetic character or '_', "
        "followed by a string of alphanumeric characters or '_'"
    )
    return _regex_errors(name, rule, "[A-Za-z_][A-Za-z0-9_]*", "my_name", "MY_NAME", "MyName")


def http_header_name_errors(name: str) -> Messages:
    rule = "a valid HTTP header must consist of alphanumeric characters or '-'"
    return _regex_errors(name, rule, "[-A-Za-z0-9]+", "X-Header-Name")


@lru_cache(maxsize=256)
def percent_errors(text: str) -> Messages:
    rule = "a valid percent string must be a numeric string followed by an ending '%'"
    return _regex_errors(text, rule, "[0-9]+%", "1%", "93%")


def subdomain_with_underscore_errors(text: str) -> Messages:
    rule = (
        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', "
        "and must start and end with an alphanumeric character"
    )
    return _length_errors(text, 253) + _regex_errors(text, rule, _UNDERSCORE_SUBDOMAIN, "example.com")


def user_id_errors(number: int) -> Messages:
    """Check a user or group ID."""
    return () if 0 <= number <= 2147483647 else ("must be between 0 and 2147483647, inclusive",)


def ip_errors(text: str, strict: bool) -> Messages:
    """Check an IP address; `strict` is the feature gate StrictIPCIDRValidation."""
    parsed = _parse_ip_sloppy(text)
    if parsed is None:
        return ("must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)",)
    if not strict:
        return ()
    if isinstance(parsed, IPv4Address) and str(parsed) != text:
        return ("must not have leading 0s",)
    if isinstance(parsed, IPv6Address) and parsed.ipv4_mapped is not None:
        return ("must not be an IPv4-mapped IPv6 address",)
    return ()


def cidr_errors(text: str, strict: bool) -> Messages:
    """Check a network such as 10.0.0.0/24; `strict` is the feature gate StrictIPCIDRValidation."""
    host, slash, length = text.partition("/")
    parsed = _parse_ip_sloppy(host)
    bits = int(length) if length.isascii() and length.isdigit() and len(length) < 5 else 999
    if parsed is None or not slash or bits > parsed.max_prefixlen:
        return ("must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)",)
    if not strict:
        return ()
    if length != str(bits) or (isinstance(parsed, IPv4Address) and str(parsed) != host):
        return ("must not have leading 0s in IP or prefix length",)
    if isinstance(parsed, IPv6Address) and parsed.ipv4_mapped is not None:
        return ("must not have an IPv4-mapped IPv6 address",)
    if int(parsed) & ((1 << (parsed.max_prefixlen - bits)) - 1):
        return ("must not have bits set beyond the prefix length",)
    return ()


def canonical_ip_errors(text: str) -> Messages:
    return ip_errors(text, strict=True) or _canonical_errors(text, str(parse_ip(text)))


def canonical_cidr_errors(text: str) -> Messages:
    return cidr_errors(text, strict=True) or _canonical_errors(text, str(parse_cidr(text)))


def _canonical_errors(text: str, canonical: str) -> Messages:
    return () if text == canonical else (f'must be in canonical form ("{canonical}")',)


def endpoint_ip_errors(text: str) -> Messages:
    """Check an address that other hosts must be able to reach (ValidateEndpointIP)."""
    if (address := parse_ip(text)) is None:
        return ("must be a valid IP address",)
    if address.is_unspecified:
        return (f"may not be unspecified ({text})",)
    if address.is_loopback:
        return ("may not be in the loopback range (127.0.0.0/8, ::1/128)",)
    if address.is_link_local:
        return ("may not be in the link-local range (169.254.0.0/16, fe80::/10)",)
    if re.match(r"224\.0\.0\.|ff\w2:", str(address)):
        return ("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)",)
    return ()


def parse_ip(text: str) -> Optional[Union[IPv4Address, IPv6Address]]:
    """Return the address, or None. Leading zeros are allowed, and an IPv4-mapped address is IPv4 (ParseIPSloppy)."""
    address = _parse_ip_sloppy(text)
    return address.ipv4_mapped or address if isinstance(address, IPv6Address) else address


def ip_family(text: str) -> str:
    """Return `IPv4`, `IPv6`, or an empty string for an invalid address."""
    address = parse_ip(text)
    return f"IPv{address.version}" if address else ""


def parse_cidr(text: str) -> Optional[Union[IPv4Network, IPv6Network]]:
    """Return the network without its host bits, or None (ParseCIDRSloppy)."""
    if cidr_errors(text, strict=False):
        return None
    host, _slash, length = text.partition("/")
    return ip_network(f"{_parse_ip_sloppy(host)}/{int(length)}", strict=False)


def _parse_ip_sloppy(text: str) -> Optional[Union[IPv4Address, IPv6Address]]:
    try:
        if ":" in text:
            return None if "%" in text else IPv6Address(text)
        parts = text.split(".")
        if not text.isascii() or not all(part.isdigit() and len(part) < 9 for part in parts):
            return None
        return IPv4Address(".".join(str(int(part)) for part in parts))
    except ValueError:
        return None


def descending_path_errors(path: str) -> Messages:
    return (("must be a relative path",) if path.startswith("/") else ()) + backstep_errors(path)


def backstep_errors(path: str) -> Messages:
    return ("must not contain '..'",) if ".." in path.split("/") else ()


def non_reserved_path_errors(path: str) -> Messages:
    """Check the path of a file in a volume; the kubelet reserves names that start with two dots."""
    reserved = path.startswith("..") and not path.startswith("../")
    return descending_path_errors(path) + (("must not start with '..'",) if reserved else ())


def _chdir_errors(text: str) -> Messages:
    if text in (".", ".."):
        return (f"must not be '{text}'",)
    return ("must not start with '..'",) if text.startswith("..") else ()


def _length_errors(text: str, limit: int) -> Messages:
    return (max_len_error(limit),) if byte_length(text) > limit else ()


def _regex_errors(text: str, rule: str, pattern: str, *examples: str) -> Messages:
    return () if re.fullmatch(pattern, text) else (regex_error(rule, pattern, *examples),)
