# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A route that no listener of its Gateway accepts (Gateway API 1.x: ParentReference, AllowedRoutes and Hostname)."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import NamedTuple

from ...api.findings import DEAD
from ...api.objects import field_at, items, mappings, text
from ...api.operators import GATEWAY_API, ROUTES
from ...api.selectors import selects
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.references import Reference, references

# The routes that a listener accepts by default. Some implementations also attach a TCPRoute to TLS.
KINDS = {
    **dict.fromkeys(["HTTP", "HTTPS"], ("GRPCRoute", "HTTPRoute")),
    "TCP": ("TCPRoute",),
    "TLS": ("TCPRoute", "TLSRoute"),
    "UDP": ("UDPRoute",),
}


class Condition(NamedTuple):
    """What a listener must satisfy, and the finding if none of the remaining listeners does."""

    holds: Callable[[Object], bool]
    problem: str
    fix: str


def check(context: CheckContext) -> Diagnostics:
    routes = [obj for kind in ROUTES for obj in context.of_kind(kind, GATEWAY_API)]
    gateways = context.custom_objects("Gateway", GATEWAY_API) if routes else {}
    for route in routes:
        for parent in (each for each in references(route) if each.target.kind == "Gateway"):
            _group, _kind, namespace, name = parent.target
            listeners = list(mappings(field_at(gateways.get((namespace, name)), "spec.listeners")))
            if not listeners:
                continue
            for holds, problem, fix in _conditions(context, route, parent, listeners):
                if not (listeners := list(filter(holds, listeners))):
                    message = f"the route is not attached to Gateway {namespace}/{name}: {problem}"
                    yield Diagnostic(route, DEAD, parent.field, message, fix)
                    break


def _conditions(
    context: CheckContext, route: InputObject, parent: Reference, listeners: list[Object]
) -> Iterator[Condition]:
    section, port = parent.value.get("sectionName"), parent.value.get("port")
    wanted = " and ".join(f"the {name} {value}" for name, value in (("name", section), ("port", port)) if value)
    yield Condition(
        lambda each: section in (None, each.get("name")) and port in (None, each.get("port")),
        f"no listener has {wanted} (NoMatchingParent)",
        "refer to one of its listeners: " + ", ".join(f"{each.get('name')}:{each.get('port')}" for each in listeners),
    )
    subject = f"listener {section} does not allow" if section else "no listener allows"
    yield Condition(
        lambda each: _allows_kind(each, route.kind),
        f"{subject} the kind {route.kind} (NotAllowedByListeners)",
        "use a listener whose protocol and allowedRoutes.kinds fit the route",
    )
    yield Condition(
        lambda each: _allows_namespace(context, each, route.namespace, parent.target.namespace),
        f"{subject} routes of namespace {route.namespace} (NotAllowedByListeners)",
        f"select namespace {route.namespace} in the listener's allowedRoutes.namespaces",
    )
    hostnames = [text(each) for each in items(route.spec.get("hostnames"))]
    yield Condition(
        lambda each: not hostnames or any(_intersect(text(each.get("hostname")), name) for name in hostnames),
        f"{subject} the hostname {' or '.join(hostnames)} (NoMatchingListenerHostname)",
        "correct spec.hostnames, or add a listener for them",
    )


def _allows_kind(listener: Object, kind: str) -> bool:
    listed = [each.get("kind") for each in mappings(field_at(listener, "allowedRoutes.kinds"))]
    return kind in (listed or KINDS.get(text(listener.get("protocol")), ROUTES))


def _allows_namespace(context: CheckContext, listener: Object, namespace: str, own: str) -> bool:
    source = field_at(listener, "allowedRoutes.namespaces.from") or "Same"
    if source != "Selector":
        return source != "Same" or namespace == own
    selector = pod_selector(field_at(listener, "allowedRoutes.namespaces.selector"))
    return selects(context.known_requirements(namespace, selector), context.namespace_labels(namespace))


def _intersect(listener: str, route: str) -> bool:
    """A wildcard stands for one or more labels."""
    pairs = ((listener, route), (route, listener))
    return listener in ("", route) or any(one.startswith("*.") and other.endswith(one[1:]) for one, other in pairs)


RULE = Rule("route-not-attached", scope=RELEASE, check=check)
