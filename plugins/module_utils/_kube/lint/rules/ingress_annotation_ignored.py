# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Ingress that was written for ingress-nginx, but has a class of Traefik that ignores some of its annotations."""

from __future__ import annotations

from ...api.findings import BLOCKED, DEAD
from ...api.objects import field_at, text
from ...api.snapshot_fields import NGINX_PREFIX
from ..framework.context import CheckContext
from ..framework.objects import name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.ingresses import NGINX_CLASS, TRAEFIK, Loss, default_class, ingress_class, losses
from ..support.references import NETWORKING

FIX = "use a class that supports this, or replace it with a middleware of Traefik"
NGINX_FIX = "use an ingress controller that supports this, or do it in the application and remove the annotation"
UNLESS_ALLOWED = "unless `allowsnippetannotations` is set"


def check(context: CheckContext) -> Diagnostics:
    classes = context.after_apply("IngressClass", NETWORKING).values()
    controllers = {name_of(found): text(field_at(found, "spec.controller")) for found in classes}
    default = default_class(classes)
    for ingress in context.of_kind("Ingress", NETWORKING):
        # An update keeps the default that the Ingress got when it was created.
        stored = text(field_at(context.stored(ingress), "spec.ingressClassName"))
        name = ingress_class(ingress.value) or stored or default
        controller = controllers.get(name, "")
        for loss in losses(ingress.value, controller):
            field = f"metadata.annotations[{NGINX_PREFIX}{loss.names[0]}]"
            effect, fix = _own_class(loss) if controller == TRAEFIK else _nginx_class(loss)
            yield Diagnostic(ingress, BLOCKED if loss.is_access else DEAD, field, f"its class {name} {effect}", fix)


def _own_class(loss: Loss) -> tuple[str, str]:
    if loss.works_with_nginx_class:
        return str(loss), f"{FIX}; {NGINX_CLASS}"
    if loss.is_snippet:
        return str(loss), f"{FIX}; Traefik's class nginx does not serve such an Ingress, {UNLESS_ALLOWED}"
    return str(loss), FIX


def _nginx_class(loss: Loss) -> tuple[str, str]:
    if loss.is_snippet:
        return f"does not serve an Ingress with {loss.annotations}, {UNLESS_ALLOWED}", NGINX_FIX
    return str(loss), NGINX_FIX


RULE = Rule("ingress-annotation-ignored", scope=RELEASE, check=check)
