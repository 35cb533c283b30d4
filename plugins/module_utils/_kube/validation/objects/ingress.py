# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate an Ingress or IngressClass (kubernetes 1.37 `pkg/apis/networking/validation/validation.go`)."""

from __future__ import annotations

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors, path_segment_errors, wildcard_host_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import ErrorList, indexed, indexed_strings
from ..formats import parse_ip, port_name_errors, port_number_errors
from ..metadata import annotations_of
from .domains import validate_domain_prefixed_path
from .service import service_name_check

_CLASS_ANNOTATION = "kubernetes.io/ingress.class"
PATH_TYPES = ("Exact", "ImplementationSpecific", "Prefix")


def validate_ingress(context: ValidationContext, ingress: Object) -> None:
    errors, spec = context.errors, ingress.get("spec") or {}
    if spec.get("defaultBackend") is not None:
        _validate_backend(context, spec["defaultBackend"], "spec.defaultBackend")
    elif not spec.get("rules"):
        errors.invalid("spec", spec.get("rules"), "either `defaultBackend` or `rules` must be specified")
    for rule, path in indexed(spec.get("rules"), "spec.rules"):
        _validate_rule(context, rule, path)
    for tls, path in indexed(spec.get("tls"), "spec.tls"):
        for host, host_path in indexed_strings(tls.get("hosts"), f"{path}.hosts"):
            errors.check_format(host_path, host, wildcard_host_errors)
        errors.optional_format(f"{path}.secretName", tls.get("secretName"), dns1123_subdomain_errors)
    name, annotated = spec.get("ingressClassName"), annotations_of(ingress).get(_CLASS_ANNOTATION)
    errors.check_format("spec.ingressClassName", name, dns1123_subdomain_errors)
    if name is not None and annotated not in (None, name):
        errors.invalid(
            f"annotations.{_CLASS_ANNOTATION}", annotated, "must match `ingressClassName` when both are specified"
        )


def _validate_rule(context: ValidationContext, rule: Object, path: str) -> None:
    host = rule.get("host") or ""
    if parse_ip(host):
        context.errors.invalid(f"{path}.host", host, "must be a DNS name, not an IP address")
    context.errors.optional_format(f"{path}.host", host, wildcard_host_errors)
    if rule.get("http") is not None:
        context.errors.required_fields(f"{path}.http", rule["http"], "paths")
        for route, item_path in indexed(rule["http"].get("paths"), f"{path}.http.paths"):
            _validate_route(context, route, item_path)


def _validate_route(context: ValidationContext, route: Object, path: str) -> None:
    errors, path_type, url = context.errors, route.get("pathType"), route.get("path") or ""
    if path_type is None:
        errors.required(f"{path}.pathType", "pathType must be specified")
        return
    errors.enum(f"{path}.pathType", path_type, PATH_TYPES)
    is_literal = path_type in ("Exact", "Prefix")
    if (is_literal or (url and path_type in PATH_TYPES)) and not url.startswith("/"):
        errors.invalid(f"{path}.path", url, "must be an absolute path")
    if is_literal:
        details = [f"must not contain '{part}'" for part in ("//", "/./", "/../", "%2f", "%2F") if part in url]
        details += [f"cannot end with '{suffix}'" for suffix in ("/..", "/.") if url.endswith(suffix)]
        errors.invalid_each(f"{path}.path", url, details)
    _validate_backend(context, route.get("backend") or {}, f"{path}.backend")


def _validate_backend(context: ValidationContext, backend: Object, path: str) -> None:
    errors, resource, service = context.errors, backend.get("resource"), backend.get("service")
    if resource is not None and service is not None:
        errors.invalid(path, "", "cannot set both resource and service backends")
    elif resource is not None:
        _validate_reference(context, resource, f"{path}.resource", errors)
    elif service is None:
        errors.invalid(path, "", "resource or service backend is required")
    else:
        errors.required_format(f"{path}.service.name", service.get("name"), service_name_check(context))
        port = service.get("port") or {}
        if port.get("name") and port.get("number"):
            errors.invalid(path, "", "cannot set both port name & port number")
        elif port.get("name"):
            errors.check_format(f"{path}.service.port.name", port["name"], port_name_errors)
        elif port.get("number"):
            errors.check_format(f"{path}.service.port.number", port["number"], port_number_errors)
        else:
            errors.required(path, "port name or number is required")


def _validate_reference(context: ValidationContext, reference: Object, path: str, missing: ErrorList) -> None:
    context.errors.check_format(f"{path}.apiGroup", reference.get("apiGroup"), dns1123_subdomain_errors)
    for name in ("kind", "name"):
        if not reference.get(name):
            missing.required(
                f"{path}.{name}", "" if context.gates.has("details do not repeat the field") else f"{name} is required"
            )
        context.errors.optional_format(f"{path}.{name}", reference.get(name), path_segment_errors)


def validate_ingress_class(context: ValidationContext, ingress_class: Object) -> None:
    errors, spec = context.errors, ingress_class.get("spec") or {}
    errors.max_bytes("spec.controller", spec.get("controller") or "", 250)
    validate_domain_prefixed_path(context, spec.get("controller") or "", "spec.controller")
    if (parameters := spec.get("parameters")) is None:
        return
    _validate_reference(context, parameters, "spec.parameters", context.declarative)
    scope, namespace = parameters.get("scope"), parameters.get("namespace")
    if scope == "Namespace":
        if namespace is None:
            errors.required("spec.parameters.namespace", "`parameters.scope` is set to 'Namespace'")
        errors.check_format("spec.parameters.namespace", namespace, dns1123_label_errors)
    elif scope not in (None, "Cluster"):
        errors.unsupported("spec.parameters.scope", scope, ("Cluster", "Namespace"))
    elif namespace is not None:
        errors.forbidden("spec.parameters.namespace", "`parameters.scope` is set to 'Cluster'")
