# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about values that several kinds have: addresses, sizes and volume plugins.

Upstream: apimachinery `pkg/util/validation/ip.go` (1.37), and kubernetes `pkg/api/service/warnings.go` up to 1.32.
"""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import IPv6Address, ip_network
from typing import Any

from ...api.objects import Object, fields_at, mapping, text
from ...api.quantity import QuantityError, parse_quantity
from ...api.versions import FeatureGates
from ...resources.resource_lists import is_fractional
from ..field import go_quote
from ..formats import cidr_errors, parse_ip

Warnings = Iterator[tuple[str, str]]
"""Field and message. The API server prints `field: message`, or only the message if that names its subject."""

# The versions that deprecated and removed each volume plugin.
_REMOVED_PLUGINS = {
    "cephfs": (28, 31),
    "flocker": (22, 25),
    "glusterfs": (25, 26),
    "photonPersistentDisk": (11, 16),
    "quobyte": (22, 25),
    "rbd": (28, 31),
    "scaleIO": (16, 22),
    "storageos": (22, 25),
}


def plugin_warnings(volume: Object, path: str) -> Warnings:
    """Warn about a volume whose plugin was removed."""
    for name, source in volume.items():
        if name in _REMOVED_PLUGINS and source is not None:
            message = "deprecated in v1.{}, non-functional in v1.{}+".format(*_REMOVED_PLUGINS[name])
            yield f"{path}.{name.replace('storageos', 'storageOS')}", message


def missing_plugins(volume: Object, path: str, gates: FeatureGates) -> Warnings:
    """Yield the warning about a volume that no kubelet of this version can mount (cmd/kubelet/app/plugins.go)."""
    for name in filter(_REMOVED_PLUGINS.__contains__, volume):
        if _REMOVED_PLUGINS[name][1] <= gates.version.minor:
            yield from plugin_warnings({name: volume[name]}, path)
    if "gitRepo" in volume and not gates.enabled("GitRepoVolumeDriver"):
        yield from git_repo_warnings(volume, path, gates)


def git_repo_warnings(volume: Object, path: str, gates: FeatureGates) -> Warnings:
    if volume.get("gitRepo") is not None:
        disabled = "" if gates.enabled("GitRepoVolumeDriver") else ", and disabled by default in v1.33+"
        yield f"{path}.gitRepo", f"deprecated in v1.11{disabled}"


def fractional_bytes(value: Any, gates: FeatureGates) -> str:
    """Return the warning for a size such as `512m`, or an empty string."""
    try:
        size = parse_quantity(value).rounded_to_milli()
    except QuantityError:
        return ""
    return f'fractional byte value "{size}" is invalid, must be an integer' if is_fractional(size, gates) else ""


def size_warnings(amounts: Any, path: str, gates: FeatureGates, *names: str) -> Warnings:
    """Warn about fractional bytes in a resource list."""
    for name in names:
        if name in mapping(amounts) and (message := fractional_bytes(amounts[name], gates)):
            yield f"{path}[{name}]", message


def claim_spec_warnings(spec: Any, path: str, gates: FeatureGates) -> Warnings:
    for field, amounts in fields_at(spec, path, "resources.requests", "resources.limits"):
        yield from size_warnings(amounts, field, gates, "storage")


def address_warnings(gates: FeatureGates, parent: Object, path: str, *patterns: str, always: bool = False) -> Warnings:
    """Warn about IP addresses and CIDRs that are not canonical. Only those of Services were `always` checked."""
    is_current = gates.has("all addresses cause warnings")
    if not is_current and not always:
        return
    for field, value in fields_at(parent, path, *patterns):
        host, slash, bits = text(value).partition("/")
        address = parse_ip(host)
        if address is None or (slash and cidr_errors(value, strict=False)):
            continue
        if not is_current:
            yield from ((field, message) for message in _legacy_messages(value, address))
            continue
        mapped = address.version == 4 and ":" in host
        network = ip_network((address, max(int(bits or 0) - (96 if mapped else 0), 0)), strict=False)
        canonical, noun = (network, "CIDR value") if slash else (address, "IP address")
        is_ambiguous = slash and network.network_address != address
        if is_ambiguous:
            single = f"{address}/{network.max_prefixlen}"
            yield field, f'CIDR value "{value}" is ambiguous in this context (should be "{network}" or "{single}"?)'
        if (address.version == 4 and host != str(address)) or (slash and bits != str(int(bits))):
            is_invalid = gates.has("ambiguous addresses are called invalid")
            state = "is invalid" if is_invalid else "will be considered invalid in a future Kubernetes release"
            yield field, f'non-standard {noun} "{value}" {state}: use "{canonical}"'
        elif value != str(canonical) and not is_ambiguous:
            noun = noun.removeprefix("IP ")
            yield field, f'IPv6 {noun} "{value}" should be in RFC 5952 canonical format ("{canonical}")'


def _legacy_messages(value: str, address: object) -> Iterator[str]:
    host, slash, bits = value.partition("/")
    noun = "prefix" if slash else "address"
    if ":" in host:
        canonical = str(address) if isinstance(address, IPv6Address) else f"::ffff:{address}"
        if host != canonical:
            form = f'RFC 5952 canonical format ("{canonical}{slash}{bits}")'
            yield f'IPv6 {noun} "{value}" is not in {form}, which may cause controller apply-loops'
    elif host != str(address):
        cause = f"netip.ParsePrefix({go_quote(value)}): " if slash else ""
        cause += f'ParseAddr("{host}"): IPv4 field has octet with leading zero'
        yield f"IP {noun} was accepted, but will be invalid in a future Kubernetes release: {cause}"
