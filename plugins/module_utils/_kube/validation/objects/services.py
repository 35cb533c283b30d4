# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a Service says of pods and their ports, as kube-apiserver refuses it.

Rules: kubernetes `pkg/apis/core/validation/validation.go` validateService, validateServicePort (1.28 - 1.37). Addresses
and what is for balancers are left to the server.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..context import ValidationContext
from ..field import FormattedValue, go_json, named
from ..formats import number_of_port, port_name
from ..metadata import validate_labels
from ..pod.ports import PROTOCOLS

_TYPES = ("ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
_AFFINITIES = ("ClientIP", "None")


def check_service(review: ValidationContext, service: Mapping[str, Any]) -> None:
    """Its name, its ports, whom it selects, and what its type allows."""
    errors, spec = review.errors, service.get("spec") or {}
    name = (service.get("metadata") or {}).get("name") or ""
    errors.invalid_each("metadata.name", name, review.options.service_name(name) if name else ())
    kind = spec.get("type") or _TYPES[0]
    headless = (spec.get("clusterIPs") or [spec.get("clusterIP")]) == ["None"]
    ports = [port or {} for port in spec.get("ports") or ()]
    if not ports and not headless and kind != "ExternalName":
        errors.required("spec.ports")
    if headless and kind in ("LoadBalancer", "NodePort"):
        errors.invalid("spec.clusterIPs[0]", "None", f"may not be set to 'None' for {kind} services")
    if kind == "ExternalName":
        _check_external_name(review, (spec.get("externalName") or "").removesuffix("."), "spec.externalName")
    names: set[str] = set()
    for index, port in enumerate(ports):
        _check_port(review, port, f"spec.ports[{index}]", names, is_only=len(ports) == 1)
    validate_labels(review, spec.get("selector") or {}, "spec.selector")
    affinity = spec.get("sessionAffinity") or "None"
    if affinity not in _AFFINITIES:
        errors.unsupported("spec.sessionAffinity", named(affinity), _AFFINITIES)
    if kind not in _TYPES:
        errors.unsupported("spec.type", named(kind), _TYPES)
    for index, port in enumerate(ports):
        if kind == "ClusterIP" and port.get("nodePort"):
            errors.forbidden(f"spec.ports[{index}].nodePort", "may not be used when `type` is 'ClusterIP'")
    _check_ports_once(review, ports)


def _check_external_name(review: ValidationContext, name: str, path: str) -> None:
    if name:
        review.errors.invalid_each(path, name, review.options.dns_subdomain(name))
    else:
        review.errors.required(path)


def _check_port(review: ValidationContext, port: Mapping[str, Any], path: str, names: set[str], is_only: bool) -> None:
    """The only port needs no name; where no target is stated, it is the port itself."""
    errors = review.errors
    name, number, protocol = port.get("name") or "", port.get("port") or 0, port.get("protocol") or "TCP"
    if name:
        errors.invalid_each(f"{path}.name", name, review.options.dns_label(name))
        if name in names:
            errors.duplicate(f"{path}.name", name)
        names.add(name)
    elif not is_only:
        errors.required(f"{path}.name")
    errors.invalid_each(f"{path}.port", number, number_of_port(number))
    if protocol not in PROTOCOLS:
        errors.unsupported(f"{path}.protocol", named(protocol), PROTOCOLS)
    target = port.get("targetPort") or number
    reasons = port_name(target) if isinstance(target, str) else number_of_port(target)
    errors.invalid_each(f"{path}.targetPort", target, reasons)
    application = port.get("appProtocol")
    if application is not None:
        errors.invalid_each(f"{path}.appProtocol", application, review.options.label_key(application))


def _check_ports_once(review: ValidationContext, ports: list[Mapping[str, Any]]) -> None:
    seen = set()
    for index, port in enumerate(ports):
        protocol, number = port.get("protocol") or "TCP", port.get("port") or 0
        if (protocol, number) in seen:
            whole = {
                "Name": "",
                "Protocol": protocol,
                "AppProtocol": None,
                "Port": number,
                "TargetPort": 0,
                "NodePort": 0,
            }
            review.errors.duplicate(f"spec.ports[{index}]", FormattedValue(port, go_json(whole)))
        seen.add((protocol, number))
