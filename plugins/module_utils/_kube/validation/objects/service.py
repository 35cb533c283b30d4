# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the name, type, selector and ports of a Service, but not its addresses and load balancer settings.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateService, validateServicePort.
"""

from __future__ import annotations

from ...api.names import dns1035_label_errors, dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import struct_value
from ..formats import port_number_errors, port_number_or_name_errors
from ..metadata import validate_labels
from ..pod.ports import PROTOCOLS

_TYPES = ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
_AFFINITIES = ("ClientIP", "None")
_ZERO_PORT = {"Name": "", "Protocol": "", "AppProtocol": None, "Port": 0, "TargetPort": 0, "NodePort": 0}


def validate_service(context: ValidationContext, service: Object) -> None:
    errors, spec = context.errors, service.get("spec") or {}
    name = (service.get("metadata") or {}).get("name") or ""
    is_relaxed = context.gates.enabled("RelaxedServiceNameValidation")
    errors.optional_format("metadata.name", name, dns1123_label_errors if is_relaxed else dns1035_label_errors)
    service_type = spec.get("type") or "ClusterIP"
    headless = (spec.get("clusterIPs") or [spec.get("clusterIP")]) == ["None"]
    ports = [port or {} for port in spec.get("ports") or ()]
    if not ports and not headless and service_type != "ExternalName":
        errors.required("spec.ports")
    if headless and service_type in ("LoadBalancer", "NodePort"):
        errors.invalid("spec.clusterIPs[0]", "None", f"may not be set to 'None' for {service_type} services")
    if service_type == "ExternalName":
        external_name = (spec.get("externalName") or "").removesuffix(".")
        errors.required_format("spec.externalName", external_name, dns1123_subdomain_errors)
    names: set[str] = set()
    for index, port in enumerate(ports):
        _validate_port(context, port, f"spec.ports[{index}]", names, needs_name=len(ports) > 1)
    validate_labels(context, spec.get("selector") or {}, "spec.selector")
    errors.enum("spec.sessionAffinity", spec.get("sessionAffinity") or "None", _AFFINITIES)
    errors.enum("spec.type", service_type, _TYPES)
    for index, port in enumerate(ports):
        if service_type == "ClusterIP" and port.get("nodePort"):
            errors.forbidden(f"spec.ports[{index}].nodePort", "may not be used when `type` is 'ClusterIP'")
    _validate_unique_ports(context, ports)


def _validate_port(context: ValidationContext, port: Object, path: str, names: set[str], needs_name: bool) -> None:
    errors, name, number = context.errors, port.get("name"), port.get("port") or 0
    if name:
        errors.check_format(f"{path}.name", name, dns1123_label_errors)
        errors.distinct(f"{path}.name", name, names)
    elif needs_name:
        errors.required(f"{path}.name")
    errors.check_format(f"{path}.port", number, port_number_errors)
    errors.enum(f"{path}.protocol", port.get("protocol") or "TCP", PROTOCOLS)
    errors.check_format(f"{path}.targetPort", port.get("targetPort") or number, port_number_or_name_errors)
    errors.check_format(f"{path}.appProtocol", port.get("appProtocol"), context.label_key_errors)


def _validate_unique_ports(context: ValidationContext, ports: list[Object]) -> None:
    seen = set()
    for index, port in enumerate(ports):
        protocol, number = port.get("protocol") or "TCP", port.get("port") or 0
        if (protocol, number) in seen:
            struct = {**_ZERO_PORT, "Protocol": protocol, "Port": number}
            context.errors.duplicate(f"spec.ports[{index}]", struct_value(port, struct))
        seen.add((protocol, number))
