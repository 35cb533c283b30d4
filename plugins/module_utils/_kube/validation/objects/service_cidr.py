# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a ServiceCIDR or IPAddress (kubernetes 1.37 `pkg/apis/networking/validation/validation.go`)."""

from __future__ import annotations

from ...api.names import dns1123_subdomain_errors, path_segment_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed_strings, strings, struct_value
from ..formats import canonical_cidr_errors, parse_cidr


def validate_service_cidr(context: ValidationContext, service_cidr: Object) -> None:
    errors, cidrs = context.errors, strings((service_cidr.get("spec") or {}).get("cidrs"))
    if not cidrs:
        errors.required("spec.cidrs", "at least one CIDR required")
    if len(cidrs) > 2:
        errors.invalid("spec.cidrs", struct_value(cidrs, {"CIDRs": cidrs}), "may only hold up to 2 values")
        return
    for cidr, path in indexed_strings(cidrs, "spec.cidrs"):
        errors.check_format(path, cidr, canonical_cidr_errors)
    families = [network.version for network in map(parse_cidr, cidrs) if network]
    if len(set(families)) < len(families):
        detail = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"
        errors.invalid("spec.cidrs", cidrs, detail)


def validate_ip_address(context: ValidationContext, address: Object) -> None:
    parent = (address.get("spec") or {}).get("parentRef")
    if parent is None:
        context.declarative.required("spec.parentRef")
        return
    context.errors.optional_format("spec.parentRef.group", parent.get("group"), dns1123_subdomain_errors)
    for name in ("resource", "name"):
        context.declarative.required_fields("spec.parentRef", parent, name)
        context.errors.optional_format(f"spec.parentRef.{name}", parent.get(name), path_segment_errors)
    context.errors.optional_format("spec.parentRef.namespace", parent.get("namespace"), path_segment_errors)
