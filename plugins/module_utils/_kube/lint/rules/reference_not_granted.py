# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A reference of Gateway API into another namespace without a ReferenceGrant there (GEP-709, Gateway API 1.x)."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import field_at, mappings, text
from ...api.operators import GATEWAY_API
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.references import Target, references, route_backends

GRANT = "ReferenceGrant"


def check(context: CheckContext) -> Diagnostics:
    certificates = [(obj, each) for obj in context.of_kind("Gateway", GATEWAY_API) for each in references(obj)]
    distinct = {(obj, each.target): each for obj, each in reversed([*certificates, *route_backends(context)])}
    grants = context.custom_objects(GRANT, GATEWAY_API) if distinct else {}
    for (obj, target), (field, link, _target, _value) in reversed(distinct.items()):
        there = [grant for (namespace, _name), grant in grants.items() if namespace == target.namespace]
        if target.namespace not in ("", obj.namespace) and not any(_permits(each, obj, target) for each in there):
            certain = context.is_complete(GRANT) or context.creates_namespace(target.namespace)
            cause = f"no {GRANT} {'' if certain else 'of the manifests '}permits the reference to {target.kind}"
            message = f"{cause} {target.namespace}/{target.name}; without one, {link.effect} (RefNotPermitted)"
            fix = f"add a {GRANT} to namespace {target.namespace}, from {obj.kind} in namespace {obj.namespace}"
            yield Diagnostic(obj, DEAD, f"{field}.namespace", message, fix, note=not (certain or there))


def _permits(grant: Object, obj: InputObject, target: Target) -> bool:
    sources, targets = (mappings(field_at(grant, f"spec.{name}")) for name in ("from", "to"))
    return any(
        (each.get("group"), each.get("kind"), each.get("namespace")) == obj.identity[:3] for each in sources
    ) and any(
        (text(each.get("group")), each.get("kind")) == target[:2] and text(each.get("name")) in ("", target.name)
        for each in targets
    )


RULE = Rule("reference-not-granted", scope=RELEASE, check=check)
