# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The class of an Ingress, and the annotations of ingress-nginx that it loses with Traefik.

Sources: ingress-nginx, user-guide/nginx-configuration/annotations.md; Traefik 3.7, pkg/provider/kubernetes/ingress.
Traefik's other provider, which serves the class nginx, reads most of them (3.7.23, kubernetes/ingress-nginx).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from functools import partial
from typing import NamedTuple

from ...api.objects import Object, field_at, fields_at, string_map, text
from ...api.snapshot_fields import NGINX_PREFIX, TRAEFIK_MIDDLEWARES, redacted
from ..framework.objects import name_of

TRAEFIK = "traefik.io/ingress-controller"
TRAEFIK_FOR_NGINX = "quorum.kube/traefik-for-nginx"
"""That of the add-on's class nginx. With k8s.io/ingress-nginx, Traefik would take a real ingress-nginx's classes."""
NGINX_CLASS = "the add-on traefik serves the class nginx, and many of its annotations, with the value `nginx: true`"


class Loss(NamedTuple):
    """Annotations that Traefik's own class ignores, without their prefix. With `is_access`, they keep clients out."""

    names: Sequence[str]
    effect: str
    is_access: bool = False
    works_with_nginx_class: bool = False

    @property
    def annotations(self) -> str:
        """Their names in a message."""
        return f"{NGINX_PREFIX}{', '.join(self.names)}"

    @property
    def is_snippet(self) -> bool:
        """Whether the class nginx drops the whole Ingress."""
        return self.names[0].endswith("-snippet")

    def __str__(self) -> str:
        return f"ignores {self.annotations}, which {self.effect}"


# Each of these turns a feature on. Those that only adjust it, such as auth-realm, need no entry.
_ACCESS = ("allowlist-source-range", "auth-tls-secret", "auth-type", "auth-url", "whitelist-source-range")
_ROUTING = (
    *("affinity", "app-root", "backend-protocol", "canary", "default-backend", "enable-cors", "force-ssl-redirect"),
    *("from-to-www-redirect", "permanent-redirect", "rewrite-target", "server-alias", "ssl-passthrough"),
    *("ssl-redirect", "temporal-redirect", "upstream-vhost", "use-regex", "x-forwarded-prefix"),
)
_LOSSES = (  # the access control first
    Loss(_ACCESS, "opens the site to all clients", is_access=True, works_with_nginx_class=True),
    Loss(("auth-tls-match-cn", "denylist-source-range"), "admits the clients that it should reject", is_access=True),
    Loss(_ROUTING, "changes the routing", works_with_nginx_class=True),
    Loss(("auth-snippet", "configuration-snippet", "server-snippet"), "changes the routing"),
    Loss(("enable-modsecurity",), "leaves the site without its web application firewall"),
)
ALLOW_LISTS = ("allowlist-source-range", "whitelist-source-range")
ALL_CLIENTS = r"(^|,)\s*0\.0\.0\.0/0\s*(,|$)"
"""Finds the entry that opens an allow list, in Python and in CEL. cert-manager's challenges have `0.0.0.0/0,::/0`."""


def ignored_access_rules(controller: str) -> list[str]:
    """Return the annotations that keep clients out, and that one of Traefik's two controllers ignores."""
    ignored = (loss for loss in _LOSSES if controller == TRAEFIK or not loss.works_with_nginx_class)
    return [NGINX_PREFIX + name for loss in ignored if loss.is_access for name in loss.names]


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


def losses(ingress: Object, controller: str = TRAEFIK) -> list[Loss]:
    """Return what an Ingress loses with a class of that controller. One with a middleware was adapted to Traefik."""
    annotations = annotations_of(ingress)
    if controller == TRAEFIK_FOR_NGINX:
        possible = [loss for loss in _LOSSES if not loss.works_with_nginx_class]
    elif controller == TRAEFIK and not annotations.get(TRAEFIK_MIDDLEWARES):
        possible = list(_LOSSES)
    else:
        return []
    found = []
    for loss in possible:
        values = {name: annotations.get(NGINX_PREFIX + name) for name in loss.names}
        has_no_effect = _allows_all if loss.is_access else partial(_changes_nothing, ingress=ingress)
        if names := [name for name, value in values.items() if value and not has_no_effect(name, value)]:
            found.append(loss._replace(names=names))
    return found


def caution(ingress: Object, classes: Iterable[Object]) -> str:
    """Return the end of a fix that may move an Ingress to one of the classes, or "" if it can lose nothing."""
    names, lost = traefik_classes(classes), losses(ingress)
    if not (names and lost):
        return ""
    advice = f"; {NGINX_CLASS}" if all(loss.works_with_nginx_class for loss in lost) else ""
    return f". But the class {' or '.join(names)} {', and '.join(map(str, lost))}{advice}"


def _allows_all(name: str, value: str) -> bool:
    """Unlike below, a snapshot's checksum does not count: one in 256 address lists has the same."""
    return name in ALLOW_LISTS and bool(re.search(ALL_CLIENTS, value))


def _changes_nothing(name: str, value: str, ingress: Object) -> bool:
    if name == "rewrite-target":  # ingress-nginx does not rewrite a path to itself.
        paths = (text(path) for _field, path in fields_at(ingress, "", "spec.rules[].http.paths[].path"))
        return all(value in (path, redacted(path)) for path in paths)
    neutral = "HTTP" if name == "backend-protocol" else "false"
    return value in (neutral, redacted(neutral))
