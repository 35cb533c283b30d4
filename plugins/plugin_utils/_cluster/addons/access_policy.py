# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep Traefik from publishing a site whose access rules were written for ingress-nginx.

A chart often sets such annotations and no class, which selects the default. A ValidatingAdmissionPolicy rejects that.
Traefik's own provider also serves an Ingress that has no class at all (3.7, `pkg/provider/kubernetes/ingress`).
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ....module_utils._kube.api.objects import Object, field_at, text
from ....module_utils._kube.api.snapshot_fields import NGINX_PREFIX, TRAEFIK_MIDDLEWARES
from ....module_utils._kube.lint.support.ingresses import (
    ALL_CLIENTS,
    ALLOW_LISTS,
    TRAEFIK,
    TRAEFIK_FOR_NGINX,
    ignored_access_rules,
    ingress_class,
    losses,
)
from ..status.causes import Fault

_API, _CLASS_ANNOTATION = "admissionregistration.k8s.io/v1", "kubernetes.io/ingress.class"
_FIXES = {
    TRAEFIK: (
        "give the Ingress a class that supports this, such as nginx once the add-on traefik has the value nginx: true;"
        " that class also ignores denylist-source-range and auth-tls-match-cn"
    ),
    TRAEFIK_FOR_NGINX: "use an allow list, or check that in the application and remove the annotation",
}


def access_policy(controller: str, classes: Sequence[str]) -> list[dict[str, Any]]:
    """Return the policy for the IngressClasses of one of Traefik's two controllers, and its binding."""
    is_own = controller == TRAEFIK
    name = "quorum-kube-ingress-access" if is_own else "quorum-kube-ingress-access-nginx"
    names, allow_lists = ignored_access_rules(controller), [NGINX_PREFIX + each for each in ALLOW_LISTS]
    has_effect = f"!(key in {json.dumps(allow_lists)} && variables.new[key].matches({json.dumps(ALL_CLIENTS)}))"
    variables = {
        "new": "has(object.metadata.annotations) ? object.metadata.annotations : {}",
        "old": "oldObject != null && has(oldObject.metadata.annotations) ? oldObject.metadata.annotations : {}",
        "className": _class_of("object", "variables.new"),
        "ignored": f"{json.dumps(names)}.filter(key, {_value('variables.new')} != '' && {has_effect})",
    }
    new, old = _value("variables.new"), _value("variables.old")
    is_unchanged = (
        f"oldObject != null && variables.className == {_class_of('oldObject', 'variables.old')}"
        f" && {json.dumps([*names, TRAEFIK_MIDDLEWARES])}.all(key, {new} == {old})"
    )
    admitted = [
        "size(variables.ignored) == 0",
        f"!(variables.className in {json.dumps(['', *classes] if is_own else classes)})",
        f"({is_unchanged})",  # Otherwise no controller could remove its finalizer from an older Ingress.
    ]
    if is_own:
        admitted.append(f"{_value('variables.new', repr(TRAEFIK_MIDDLEWARES))} != ''")
    effect = f", so it would admit the clients that this should keep out; {_FIXES[controller]}"
    validation = {
        "expression": " || ".join(admitted),
        "messageExpression": f"'Traefik ignores ' + variables.ignored[0] + '{effect}'",
    }
    rule = {"apiGroups": ["networking.k8s.io"], "apiVersions": ["v1"], "resources": ["ingresses"]}
    policy = {
        "matchConstraints": {"resourceRules": [{**rule, "operations": ["CREATE", "UPDATE"]}]},
        "variables": [{"name": key, "expression": value} for key, value in variables.items()],
        "validations": [validation],
    }
    binding = {"policyName": name, "validationActions": ["Deny"]}
    specs = {"ValidatingAdmissionPolicy": policy, "ValidatingAdmissionPolicyBinding": binding}
    return [
        {"apiVersion": _API, "kind": kind, "metadata": {"name": name}, "spec": spec} for kind, spec in specs.items()
    ]


def _value(annotations: str, key: str = "key") -> str:
    return f"({key} in {annotations} ? {annotations}[{key}] : '')"


def _class_of(ingress: str, annotations: str) -> str:
    field = f"{ingress}.spec.ingressClassName"
    return f"(has({field}) ? {field} : {_value(annotations, repr(_CLASS_ANNOTATION))})"


def open_sites(ingresses: Sequence[Object], classes: Mapping[str, Object]) -> Iterator[Fault]:
    """Report the Ingresses that the policy would reject. They are older than it."""
    for ingress in ingresses:
        name = ingress_class(ingress)
        controller = text(field_at(classes.get(name), "spec.controller")) if name else TRAEFIK
        for loss in losses(ingress, controller):
            if loss.is_access:
                title = "Ingress {namespace}/{name}".format(**ingress["metadata"])
                yield Fault(f"for the {title}, Traefik {loss}", _FIXES[controller], subjects=[title])
