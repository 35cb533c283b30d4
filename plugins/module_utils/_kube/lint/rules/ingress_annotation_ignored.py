# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Ingress that was written for ingress-nginx, but has Traefik's own class, which ignores those annotations."""

from __future__ import annotations

from ...api.findings import BLOCKED, DEAD
from ...api.objects import field_at, text
from ...api.snapshot_fields import NGINX_PREFIX
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.ingresses import NGINX_CLASS, default_class, ingress_class, losses, traefik_classes
from ..support.references import NETWORKING

FIX = f"use a class that supports this, or replace it with a middleware of Traefik; {NGINX_CLASS}"


def check(context: CheckContext) -> Diagnostics:
    classes = context.after_apply("IngressClass", NETWORKING).values()
    own, default = traefik_classes(classes), default_class(classes)
    for ingress in context.of_kind("Ingress", NETWORKING):
        # An update keeps the default that the Ingress got when it was created.
        stored = text(field_at(context.stored(ingress), "spec.ingressClassName"))
        name = ingress_class(ingress.value) or stored or default
        if name not in own:
            continue
        for loss in losses(ingress.value):
            field = f"metadata.annotations[{NGINX_PREFIX}{loss.names[0]}]"
            yield Diagnostic(ingress, BLOCKED if loss.is_access else DEAD, field, f"its class {name} {loss}", FIX)


RULE = Rule("ingress-annotation-ignored", scope=RELEASE, check=check)
