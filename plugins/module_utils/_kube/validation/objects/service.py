# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a Service (kubernetes 1.37 `pkg/apis/core/validation/validation.go` ValidateServiceCreate)."""

from __future__ import annotations

from collections.abc import Mapping

from ...api.names import dns1035_label_errors, dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import FormatCheck, indexed, indexed_strings, json_value, struct_value
from ..formats import endpoint_ip_errors, port_number_errors, port_number_or_name_errors
from ..metadata import annotations_of, validate_labels, validate_object_meta
from ..pod.ports import PROTOCOLS
from .service_allocation import cluster_ips, node_ports, validate_allocation

TYPES = ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
TRAFFIC_POLICIES = ("Cluster", "Local")
_ZERO_PORT = {"Name": "", "Protocol": "", "AppProtocol": None, "Port": 0, "TargetPort": 0, "NodePort": 0}
_TOPOLOGY_MODE = "service.kubernetes.io/topology-mode"
_TOPOLOGY_HINTS = "service.kubernetes.io/topology-aware-hints"
_SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges"
_LOAD_BALANCER_ONLY = "may only be used when `type` is 'LoadBalancer'"
_KUBELET_PORT = 10250


def service_name_check(context: ValidationContext) -> FormatCheck:
    return dns1123_label_errors if context.gates.enabled("RelaxedServiceNameValidation") else dns1035_label_errors


def validate_service(context: ValidationContext, service: Object) -> None:
    errors, spec, annotations = context.errors, dict(service.get("spec") or {}), annotations_of(service)
    spec["type"] = spec.get("type") or "ClusterIP"
    validate_allocation(context, spec, context.service_network.stored(service))
    if errors:
        return
    validate_object_meta(context, service, service_name_check(context))
    if (mode := annotations.get(_TOPOLOGY_MODE)) is not None and annotations.get(_TOPOLOGY_HINTS, mode) != mode:
        detail = f"must match annotations[{_TOPOLOGY_HINTS}] when both are specified"
        errors.invalid(f"metadata.annotations[{_TOPOLOGY_MODE}]", mode, detail)
    _validate_for_type(context, spec)
    names: set[str] = set()
    for port, path in indexed(spec.get("ports"), "spec.ports"):
        _validate_port(context, port, path, names, needs_name=len(spec["ports"]) > 1)
    validate_labels(context, spec.get("selector"), "spec.selector")
    _validate_session_affinity(context, spec)
    for address, path in indexed_strings(spec.get("externalIPs"), "spec.externalIPs"):
        errors.invalid_each(path, address, context.options.ip_errors(address) or endpoint_ip_errors(address))
    errors.enum("spec.type", spec["type"], TYPES)
    _validate_port_numbers(context, spec)
    _validate_load_balancer(context, spec, annotations)
    _validate_traffic(context, spec)


def _validate_for_type(context: ValidationContext, spec: Object) -> None:
    errors, headless = context.errors, cluster_ips(spec) == ["None"]
    if spec["type"] == "ExternalName":
        fields = {
            "clusterIPs": cluster_ips(spec),
            "ipFamilies": spec.get("ipFamilies"),
            "ipFamilyPolicy": spec.get("ipFamilyPolicy"),
        }
        for name, value in fields.items():
            if value not in (None, []):
                errors.forbidden(f"spec.{name}", "may not be set for ExternalName services")
        external_name = (spec.get("externalName") or "").removesuffix(".")
        errors.required_format("spec.externalName", external_name, dns1123_subdomain_errors)
    elif not headless:
        errors.required_fields("spec", spec, "ports")
    if spec["type"] == "LoadBalancer" and not context.gates.has("load balancers may use the kubelet port"):
        for port, path in indexed(spec.get("ports"), "spec.ports"):
            if port.get("port") == _KUBELET_PORT:
                errors.invalid(
                    path, _KUBELET_PORT, f"may not expose port {_KUBELET_PORT} externally since it is used by kubelet"
                )
    if headless and spec["type"] in ("LoadBalancer", "NodePort"):
        errors.invalid("spec.clusterIPs[0]", "None", f"may not be set to 'None' for {spec['type']} services")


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


def _validate_session_affinity(context: ValidationContext, spec: Object) -> None:
    context.errors.enum("spec.sessionAffinity", spec.get("sessionAffinity") or "None", ("ClientIP", "None"))
    seconds = ((spec.get("sessionAffinityConfig") or {}).get("clientIP") or {}).get("timeoutSeconds")
    if spec.get("sessionAffinity") == "ClientIP":
        path = "spec.sessionAffinityConfig.clientIP.timeoutSeconds"
        context.errors.between(path, seconds, (1, 86400), "must be greater than 0 and less than 86400")


def _validate_port_numbers(context: ValidationContext, spec: Object) -> None:
    errors, ports = context.errors, indexed(spec.get("ports"), "spec.ports")
    for port, path in ports:
        if spec["type"] == "ClusterIP" and port.get("nodePort"):
            errors.forbidden(f"{path}.nodePort", "may not be used when `type` is 'ClusterIP'")
    by_protocol: dict[str, set[int]] = {}
    for (port, path), node_port in zip(ports, node_ports(spec)):
        if node_port:
            errors.distinct(f"{path}.nodePort", node_port, by_protocol.setdefault(port.get("protocol") or "TCP", set()))
    seen = set()
    for port, path in ports:
        protocol, number = port.get("protocol") or "TCP", port.get("port") or 0
        if (protocol, number) in seen:
            errors.duplicate(path, struct_value(port, {**_ZERO_PORT, "Protocol": protocol, "Port": number}))
        seen.add((protocol, number))


def _validate_load_balancer(context: ValidationContext, spec: Object, annotations: Mapping[str, str]) -> None:
    errors, is_load_balancer, path = context.errors, spec["type"] == "LoadBalancer", "spec.LoadBalancerSourceRanges"
    ranges = indexed_strings(spec.get("loadBalancerSourceRanges"), path)
    if not ranges:
        path, annotated = f"metadata.annotations[{_SOURCE_RANGES}]", annotations.get(_SOURCE_RANGES, "").strip()
        ranges = [(cidr, path) for cidr in annotated.split(",") if annotated]
    if (ranges or _SOURCE_RANGES in annotations) and not is_load_balancer:
        errors.forbidden(path, _LOAD_BALANCER_ONLY)
    for cidr, item_path in ranges:
        errors.check_format(item_path, cidr.strip(), context.options.cidr_errors)
    if is_load_balancer:
        errors.check_format("spec.loadBalancerClass", spec.get("loadBalancerClass"), context.label_key_errors)
        return
    for name in ("allocateLoadBalancerNodePorts", "loadBalancerClass"):
        if spec.get(name) is not None:
            errors.forbidden(f"spec.{name}", _LOAD_BALANCER_ONLY)


def _validate_traffic(context: ValidationContext, spec: Object) -> None:
    errors, policy, port = context.errors, spec.get("externalTrafficPolicy") or None, spec.get("healthCheckNodePort")
    ips_count = context.gates.has("external ips allow a traffic policy")
    if spec["type"] in ("LoadBalancer", "NodePort") or (
        ips_count and spec["type"] == "ClusterIP" and spec.get("externalIPs")
    ):
        errors.enum("spec.externalTrafficPolicy", policy, TRAFFIC_POLICIES)
    elif policy:
        condition = "for externally-accessible services" if ips_count else "when `type` is 'NodePort' or 'LoadBalancer'"
        errors.invalid("spec.externalTrafficPolicy", json_value(policy), f"may only be set {condition}")
    if (spec["type"], policy) == ("LoadBalancer", "Local"):
        errors.optional_format("spec.healthCheckNodePort", port, port_number_errors)
    elif port:
        detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'"
        errors.invalid("spec.healthCheckNodePort", port, detail)
    errors.enum("spec.internalTrafficPolicy", spec.get("internalTrafficPolicy"), TRAFFIC_POLICIES)
    supported = ["PreferClose"]
    if context.gates.enabled("PreferSameTrafficDistribution"):
        supported += ["PreferSameZone", "PreferSameNode"]
    if context.gates.enabled("ServiceTrafficDistribution") and spec.get("trafficDistribution") not in (
        None,
        *supported,
    ):
        errors.unsupported("spec.trafficDistribution", spec["trafficDistribution"], supported)
