# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Services to which Ingresses, routes, webhooks and APIServices send requests."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Union

from ...api.objects import field_at, int_or_default, mapping, text
from ..framework.context import CheckContext
from ..framework.objects import InputObject, indexed
from .references import route_backends

HTTPS = 443
ACTION = "use-annotation"  # For the AWS Load Balancer Controller, the backend is an action instead of a Service.


class Backend(NamedTuple):
    """A reference from `user` to the number or name of a Service port."""

    user: InputObject
    field: str
    namespace: str
    name: str
    port: Union[int, str]
    is_optional: bool = False  # a webhook whose failures the API server ignores


def backends(context: CheckContext) -> list[Backend]:
    """Return the references of the manifests. The port is 0 if a route has none."""
    return [*_of_ingresses(context), *_of_routes(context), *_of_extensions(context)]


def _of_ingresses(context: CheckContext) -> Iterator[Backend]:
    for obj in context.of_kind("Ingress", "networking.k8s.io"):
        by_path = {"spec.defaultBackend": obj.spec.get("defaultBackend")}
        for rule_path, rule in indexed(obj.spec, "rules", "spec"):
            for path, route in indexed(rule.get("http"), "paths", f"{rule_path}.http"):
                by_path[f"{path}.backend"] = route.get("backend")
        for path, backend in by_path.items():
            service = mapping(mapping(backend).get("service"))
            port = mapping(service.get("port"))
            if (key := text(port.get("name")) or int_or_default(port.get("number"))) and key != ACTION:
                yield Backend(obj, f"{path}.service", obj.namespace, text(service.get("name")), key)


def _of_routes(context: CheckContext) -> Iterator[Backend]:
    for route, (field, _link, target, value) in route_backends(context):
        if target.kind == "Service" and value.get("weight") != 0:
            yield Backend(route, field, target.namespace, target.name, int_or_default(value.get("port")))


def _of_extensions(context: CheckContext) -> Iterator[Backend]:
    clients = [(obj, "spec", obj.spec, False) for obj in context.of_kind("APIService")]
    for obj in context.of_kind("MutatingWebhookConfiguration") + context.of_kind("ValidatingWebhookConfiguration"):
        for path, webhook in indexed(obj.value, "webhooks"):
            is_optional = webhook.get("failurePolicy") == "Ignore"
            clients.append((obj, f"{path}.clientConfig", mapping(webhook.get("clientConfig")), is_optional))
    for obj in context.of_kind("CustomResourceDefinition"):
        path = "spec.conversion.webhook.clientConfig"
        clients.append((obj, path, mapping(field_at(obj.value, path)), False))
    for obj, path, client, is_optional in clients:
        if service := mapping(client.get("service")):
            port = int_or_default(service.get("port"), HTTPS)
            namespace, name = text(service.get("namespace")), text(service.get("name"))
            yield Backend(obj, f"{path}.service", namespace, name, port, is_optional)
