# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Ingress, route, webhook or APIService that refers to a Service or a Service port that does not exist."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Union

from ...api.findings import DEAD
from ...api.objects import field_at, int_or_default, mapping, mappings, text
from ..framework.context import CheckContext
from ..framework.objects import InputObject, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.absence import unless_created
from ..support.messages import did_you_mean, misspelled_name, not_found, similar_name
from ..support.references import route_backends

HTTPS = 443
ACTION = "use-annotation"  # For the AWS Load Balancer Controller, the backend is an action instead of a Service.


class Backend(NamedTuple):
    """A reference from `user` to the number or name of a Service port."""

    user: InputObject
    field: str
    namespace: str
    name: str
    port: Union[int, str]


def check(context: CheckContext) -> Diagnostics:
    services, certain = context.after_apply("Service"), context.is_complete("Service")
    backends = [*_of_ingresses(context), *_of_routes(context), *_of_extensions(context)]
    distinct = {each._replace(field=""): each for each in reversed(backends)}
    for user, field, namespace, name, port in reversed(distinct.values()):
        if service := services.get((namespace, name)):
            spec = mapping(service.get("spec"))
            ports = [each.get("name" if isinstance(port, str) else "port") for each in mappings(spec.get("ports"))]
            if port and port not in ports and spec.get("type") != "ExternalName":
                listed = ", ".join(str(each) for each in ports if each) or "none"
                message = f"Service {name} has no port {port}, so requests fail (its ports: {listed})"
                yield Diagnostic(user, DEAD, f"{field}.port", message, "use a port of the Service, not of its pods")
        elif (
            name and not context.exists("Service", namespace, name) and (certain or context.names("Service", namespace))
        ):
            typo = misspelled_name(name, context.names("Service", namespace))
            hint = did_you_mean(typo or similar_name(name, context.names("Service", namespace)))
            message = f"{not_found('Service', namespace, name, certain)}{hint}; without it, requests fail"
            fix, note = "add the Service, or correct the name", not (certain or typo)
            yield unless_created(
                context, Diagnostic(user, DEAD, f"{field}.name", message, fix, note), "Service", namespace, name
            )


def _of_ingresses(context: CheckContext) -> Iterator[Backend]:
    for obj in context.of_kind("Ingress", "networking.k8s.io"):
        backends = {"spec.defaultBackend": obj.spec.get("defaultBackend")}
        for rule_path, rule in indexed(obj.spec, "rules", "spec"):
            for path, route in indexed(rule.get("http"), "paths", f"{rule_path}.http"):
                backends[f"{path}.backend"] = route.get("backend")
        for path, backend in backends.items():
            service = mapping(mapping(backend).get("service"))
            port = mapping(service.get("port"))
            if (key := text(port.get("name")) or int_or_default(port.get("number"))) and key != ACTION:
                yield Backend(obj, f"{path}.service", obj.namespace, text(service.get("name")), key)


def _of_routes(context: CheckContext) -> Iterator[Backend]:
    for route, (field, _link, target, value) in route_backends(context):
        if target.kind == "Service" and value.get("weight") != 0:
            yield Backend(route, field, target.namespace, target.name, int_or_default(value.get("port")))


def _of_extensions(context: CheckContext) -> Iterator[Backend]:
    clients = [(obj, "spec", obj.spec) for obj in context.of_kind("APIService")]
    for obj in context.of_kind("MutatingWebhookConfiguration") + context.of_kind("ValidatingWebhookConfiguration"):
        for path, webhook in indexed(obj.value, "webhooks"):
            clients.append((obj, f"{path}.clientConfig", mapping(webhook.get("clientConfig"))))
    for obj in context.of_kind("CustomResourceDefinition"):
        path = "spec.conversion.webhook.clientConfig"
        clients.append((obj, path, mapping(field_at(obj.value, path))))
    for obj, path, client in clients:
        if service := mapping(client.get("service")):
            port = int_or_default(service.get("port"), HTTPS)
            yield Backend(obj, f"{path}.service", text(service.get("namespace")), text(service.get("name")), port)


RULE = Rule("backend-missing", scope=RELEASE, check=check)
