# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host and path that another Ingress of the same class has. The outcome depends on the ingress controller."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import FRAGILE
from ...api.objects import mapping, text
from ...api.snapshot_fields import ALB_CONDITIONS
from ..framework.context import CheckContext
from ..framework.objects import Object, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.ingresses import annotations_of, default_class, ingress_class

GROUP = "networking.k8s.io"
# With this annotation, ingress-nginx expects a shared route. So does the AWS Load Balancer Controller with conditions.
CANARY = "nginx.ingress.kubernetes.io/canary"
Route = tuple[str, str, bool]  # class, host and path, whether the path must match exactly


def check(context: CheckContext) -> Diagnostics:
    default = default_class(context.after_apply("IngressClass", GROUP).values())
    owners = {
        route: key for key, value in context.kept("Ingress", GROUP).items() for _field, route in _routes(value, default)
    }
    for ingress in context.of_kind("Ingress", GROUP):
        key = ingress.namespace, ingress.name
        for field, route in _routes(ingress.value, default):
            if (owner := owners.setdefault(route, key)) != key:
                message = (
                    f"Ingress {'/'.join(owner)} also has {route[1]}, so the controller rejects or ignores one of them"
                )
                yield Diagnostic(
                    ingress, FRAGILE, field, message, "use another host or path, or delete the other Ingress"
                )


def _routes(ingress: Object, default: str) -> Iterator[tuple[str, Route]]:
    """Skip rules without a host: many controllers give each Ingress an address of its own."""
    spec, annotations = mapping(ingress.get("spec")), annotations_of(ingress)
    if annotations.get(CANARY) == "true" or any(name.startswith(ALB_CONDITIONS) for name in annotations):
        return
    name = ingress_class(ingress) or default
    for rule_path, rule in indexed(spec, "rules", "spec"):
        if host := text(rule.get("host")):
            for field, path in indexed(rule.get("http"), "paths", f"{rule_path}.http"):
                yield field, (name, host + (text(path.get("path")) or "/"), path.get("pathType") == "Exact")


RULE = Rule("ingress-route-conflict", scope=RELEASE, check=check)
