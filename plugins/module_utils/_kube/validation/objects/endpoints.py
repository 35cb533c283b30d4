# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate Endpoints or an EndpointSlice (kubernetes 1.37 `pkg/apis/{core,discovery}/validation/validation.go`)."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import FormatCheck, indexed, indexed_strings, json_value, strings
from ..formats import canonical_ip_errors, endpoint_ip_errors, ip_family, port_number_errors
from ..pod.ports import PROTOCOLS
from .domains import validate_fully_qualified_domain

_MAX_HINTS = 8


def validate_endpoints(context: ValidationContext, endpoints: Object) -> None:
    errors = context.errors
    for subset, path in indexed(endpoints.get("subsets"), "subsets"):
        if not subset.get("addresses") and not subset.get("notReadyAddresses"):
            errors.required(path, "must specify `addresses` or `notReadyAddresses`")
        for field in ("addresses", "notReadyAddresses"):
            for address, item_path in indexed(subset.get(field), f"{path}.{field}"):
                errors.check_format(f"{item_path}.ip", address.get("ip") or "", context.options.ip_errors)
                errors.optional_format(f"{item_path}.hostname", address.get("hostname"), dns1123_label_errors)
                errors.check_format(f"{item_path}.nodeName", address.get("nodeName"), dns1123_subdomain_errors)
                errors.check_format(f"{item_path}.ip", address.get("ip") or "", endpoint_ip_errors)
        for port, item_path in indexed(subset.get("ports"), f"{path}.ports"):
            if port.get("name") or len(subset["ports"]) > 1:
                errors.required_format(f"{item_path}.name", port.get("name"), dns1123_label_errors)
            errors.check_format(f"{item_path}.port", port.get("port") or 0, port_number_errors)
            errors.enum(f"{item_path}.protocol", port.get("protocol") or "TCP", PROTOCOLS)
            errors.check_format(f"{item_path}.appProtocol", port.get("appProtocol"), context.label_key_errors)


def validate_endpoint_slice(context: ValidationContext, endpoint_slice: Object) -> None:
    context.declarative.required_enum("addressType", endpoint_slice.get("addressType"), ("FQDN", "IPv4", "IPv6"))
    steps = [_validate_slice_ports, _validate_slice_endpoints]
    for validate in steps if context.gates.has("endpoint slices use the common ip checks") else steps[::-1]:
        validate(context, endpoint_slice)


def _validate_slice_ports(context: ValidationContext, endpoint_slice: Object) -> None:
    errors, names = context.errors, set[Any]()
    for port, path in errors.bounded(endpoint_slice.get("ports"), "ports", 20000):
        errors.optional_format(f"{path}.name", port.get("name"), dns1123_label_errors)
        errors.distinct(f"{path}.name", json_value(port.get("name") or ""), names)
        errors.enum(f"{path}.protocol", port.get("protocol"), PROTOCOLS)
        errors.check_format(f"{path}.appProtocol", port.get("appProtocol"), context.label_key_errors)


def _validate_slice_endpoints(context: ValidationContext, endpoint_slice: Object) -> None:
    errors, address_type = context.errors, endpoint_slice.get("addressType")
    for endpoint, path in errors.bounded(endpoint_slice.get("endpoints"), "endpoints", 1000):
        addresses = strings(endpoint.get("addresses"))
        if not addresses:
            context.declarative.required(f"{path}.addresses", context.handwritten("must contain at least 1 address"))
        context.declarative.max_items(f"{path}.addresses", addresses, 100)
        for address, item_path in indexed_strings(addresses, f"{path}.addresses"):
            if address_type == "FQDN":
                validate_fully_qualified_domain(context, address, item_path)
            elif address_type in ("IPv4", "IPv6"):
                _validate_slice_ip(context, address, address_type, item_path)
        errors.check_format(f"{path}.nodeName", endpoint.get("nodeName"), dns1123_subdomain_errors)
        errors.check_format(f"{path}.hostname", endpoint.get("hostname"), dns1123_label_errors)
        hints = endpoint.get("hints") or {}
        _validate_hints(context, hints.get("forZones"), f"{path}.hints.forZones", context.label_value_errors)
        if context.gates.enabled("PreferSameTrafficDistribution") and len(hints.get("forZones") or ()) <= _MAX_HINTS:
            _validate_hints(context, hints.get("forNodes"), f"{path}.hints.forNodes", dns1123_subdomain_errors)


def _validate_slice_ip(context: ValidationContext, address: str, family: str, path: str) -> None:
    if context.gates.has("endpoint slices use the common ip checks"):
        if messages := context.options.ip_errors(address) if family == "IPv4" else canonical_ip_errors(address):
            context.errors.invalid_each(path, address, messages)
            return
        if ip_family(address) != family:
            context.errors.invalid(path.rpartition("[")[0], address, f"must be an {family} address")
    elif ip_family(address) != family:
        context.errors.invalid(path, address, f"must be a valid {family} address")
    context.errors.check_format(path, address, endpoint_ip_errors)


def _validate_hints(context: ValidationContext, hints: Optional[Sequence[Any]], path: str, check: FormatCheck) -> None:
    names: set[str] = set()
    for hint, item_path in context.errors.bounded(hints, path, _MAX_HINTS):
        context.errors.distinct(f"{item_path}.name", hint.get("name") or "", names)
        context.errors.check_format(f"{item_path}.name", hint.get("name") or "", check)
