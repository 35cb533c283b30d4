# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate an APIService (k8s.io/kube-aggregator 0.37 `pkg/apis/apiregistration/validation/validation.go`)."""

from __future__ import annotations

from functools import partial

from ...api.names import dns1035_label_errors, dns1123_subdomain_errors, path_segment_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import Messages, go_quote
from ..metadata import validate_generic_meta
from ..schema.scalar_types import decode_bytes
from .webhook_client import service_port_errors


def validate_api_service(context: ValidationContext, api_service: Object) -> None:
    errors, spec = context.errors, api_service.get("spec") or {}
    group, version = spec.get("group") or "", spec.get("version") or ""
    validate_generic_meta(context, api_service, partial(_name_errors, expected=f"{version}.{group}"))
    if not group and version != "v1":
        errors.required("spec.group", "only v1 may have an empty group and it better be legacy kube")
    errors.optional_format("spec.group", group, dns1123_subdomain_errors)
    errors.check_format("spec.version", version, dns1035_label_errors)
    for name, limit in (("groupPriorityMinimum", 20000), ("versionPriority", 1000)):
        errors.between(f"spec.{name}", spec.get(name) or 0, (1, limit), f"must be positive and less than {limit}")
    bundle, insecure = decode_bytes(spec.get("caBundle")), spec.get("insecureSkipTLSVerify")
    if spec.get("service") is None:
        if bundle:
            errors.invalid("spec.caBundle", f"{len(bundle)} bytes", "local APIServices may not have a caBundle")
        if insecure:
            errors.invalid(
                "spec.insecureSkipTLSVerify", insecure, "local APIServices may not have insecureSkipTLSVerify"
            )
        return
    errors.required_fields("spec.service", spec["service"], "namespace", "name")
    errors.check_format("spec.service.port", spec["service"].get("port"), service_port_errors)
    if insecure and bundle:
        errors.invalid("spec.insecureSkipTLSVerify", insecure, "may not be true if caBundle is present")


def _name_errors(name: str, expected: str) -> Messages:
    mismatch = f'must be `spec.version+"."+spec.group`: {go_quote(expected)}'
    return path_segment_errors(name) or (() if name == expected else (mismatch,))
