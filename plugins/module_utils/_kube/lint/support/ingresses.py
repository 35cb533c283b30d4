# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The class of an Ingress, and the annotations of ingress-nginx that it loses with Traefik's own class.

Sources: ingress-nginx, user-guide/nginx-configuration/annotations.md; Traefik 3.7, pkg/provider/kubernetes/ingress.
Traefik's other provider, kubernetesingressnginx, reads many of them. Its class has the controller of ingress-nginx.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from ...api.objects import Object, field_at, fields_at, string_map, text
from ...api.snapshot_fields import NGINX_PREFIX, TRAEFIK_MIDDLEWARES, redacted
from ..framework.objects import name_of

TRAEFIK = "traefik.io/ingress-controller"
NGINX_CLASS = "the add-on traefik serves the class nginx, and many of its annotations, with the value `nginx: true`"
# Each of these turns a feature on. Those that only adjust it, such as auth-realm, need no entry.
_ACCESS = (
    *("allowlist-source-range", "auth-tls-secret", "auth-type", "auth-url", "denylist-source-range"),
    "whitelist-source-range",
)
_ROUTING = (
    *("affinity", "app-root", "backend-protocol", "canary", "configuration-snippet", "default-backend", "enable-cors"),
    *("force-ssl-redirect", "from-to-www-redirect", "permanent-redirect", "rewrite-target", "server-alias"),
    *("server-snippet", "ssl-passthrough", "ssl-redirect", "temporal-redirect", "upstream-vhost", "use-regex"),
    "x-forwarded-prefix",
)


class Loss(NamedTuple):
    """Annotations that Traefik ignores, without their prefix. With `is_access`, they keep clients out."""

    names: list[str]
    is_access: bool

    def __str__(self) -> str:
        effect = "opens the site to all clients" if self.is_access else "changes the routing"
        return f"ignores {NGINX_PREFIX}{', '.join(self.names)}, which {effect}"


def annotations_of(value: Object) -> dict[str, str]:
    """Return the annotations of an object."""
    return string_map(field_at(value, "metadata.annotations"))


def ingress_class(ingress: Object) -> str:
    """Return the class that an Ingress names, also with the deprecated annotation, or ""."""
    named = text(field_at(ingress, "spec.ingressClassName"))
    return named or annotations_of(ingress).get("kubernetes.io/ingress.class", "")


def default_class(classes: Iterable[Object]) -> str:
    """Return the class that a new Ingress gets if it names none, or "".

    Of several defaults, the newest wins (kubernetes 1.37 `plugin/pkg/admission/network/defaultingressclass`).
    """
    defaults = [
        each
        for each in sorted(classes, key=name_of)
        if annotations_of(each).get("ingressclass.kubernetes.io/is-default-class") == "true"
    ]
    created = {name_of(each): text(field_at(each, "metadata.creationTimestamp")) or "9999" for each in defaults}
    return max(created, key=created.__getitem__, default="")


def traefik_classes(classes: Iterable[Object]) -> list[str]:
    """Return the names of the IngressClasses that Traefik's own provider serves."""
    return [name_of(each) for each in classes if field_at(each, "spec.controller") == TRAEFIK]


def losses(ingress: Object) -> list[Loss]:
    """Return what Traefik ignores, the access control first. An Ingress with a middleware was adapted to Traefik."""
    annotations = annotations_of(ingress)
    if annotations.get(TRAEFIK_MIDDLEWARES):
        return []
    values = {key.removeprefix(NGINX_PREFIX): each for key, each in annotations.items() if key.startswith(NGINX_PREFIX)}
    access = [name for name in _ACCESS if values.get(name) and not _allows_all(name, values[name])]
    routing = [name for name in _ROUTING if values.get(name) and not _changes_nothing(name, values[name], ingress)]
    return [loss for loss in (Loss(access, True), Loss(routing, False)) if loss.names]


def caution(ingress: Object, classes: Iterable[Object]) -> str:
    """Return the end of a fix that may move an Ingress to one of the classes, or "" if it can lose nothing."""
    names, lost = traefik_classes(classes), losses(ingress)
    if not (names and lost):
        return ""
    return f". But the class {' or '.join(names)} {', and '.join(map(str, lost))}; {NGINX_CLASS}"


def _allows_all(name: str, value: str) -> bool:
    """Unlike below, a snapshot's checksum does not count: one in 256 address lists has the same."""
    return name in ("allowlist-source-range", "whitelist-source-range") and value == "0.0.0.0/0"


def _changes_nothing(name: str, value: str, ingress: Object) -> bool:
    if name == "rewrite-target":  # ingress-nginx does not rewrite a path to itself.
        paths = (text(path) for _field, path in fields_at(ingress, "", "spec.rules[].http.paths[].path"))
        return all(value in (path, redacted(path)) for path in paths)
    neutral = "HTTP" if name == "backend-protocol" else "false"
    return value in (neutral, redacted(neutral))
