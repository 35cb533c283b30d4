# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects that operators create for the custom resources of the manifests."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple, Optional

from ...api.objects import Object, fields_at, items, mapping, mappings, text
from ...api.operators import INSTALLERS, Keys, Product, custom_kind
from .objects import InputObject

# With one of these annotations, cert-manager creates the TLS Secrets of an Ingress or a Gateway.
_CERTIFICATE_REQUESTS = ("cert-manager.io/cluster-issuer", "cert-manager.io/issuer", "kubernetes.io/tls-acme")
_TLS_SECRETS = ("spec.tls[].secretName", "spec.listeners[].tls.certificateRefs[].name")


class Lookup(NamedTuple):
    """An object of a live cluster without its values, or None. `creator` names what may still write it, if anything."""

    stored: Optional[Object]
    creator: str = ""


class Creators:
    """Distinguishes what an operator is known to create from what it may create."""

    def __init__(self, objects: Sequence[InputObject]) -> None:
        self._names: dict[tuple[str, str], set[str]] = {}  # by kind and namespace, like the patterns
        self._patterns: dict[tuple[str, str], list[tuple[str, InputObject]]] = {}
        self._unknown: dict[str, InputObject] = {}  # by namespace; "" stands for all
        self.keys: dict[tuple[str, str], tuple[InputObject, Optional[set[str]]]] = {}
        """The creator and the keys, if they are known, of each generated Secret by namespace and name."""
        self.withheld: dict[tuple[str, str, str], str] = {}
        """Why an object is not created, by kind, namespace and name, although it is with other settings."""
        for obj in objects:
            for product in _products(obj):
                self._add(obj, product)
            is_local = obj.group.endswith(".config.k8s.io")  # a configuration file
            if not (obj.is_built_in or is_local or custom_kind(obj.group, obj.kind)):
                self._unknown.setdefault("" if obj.kind in INSTALLERS else obj.namespace, obj)
        for namespace, binding in _pod_operators(objects):
            self._patterns.setdefault(("Pod", namespace), []).append(("*", binding))

    def _add(self, obj: InputObject, product: Product) -> None:
        kind, name, namespace = product.kind, product.name, obj.namespace
        if reason := _reason_against(obj, product):
            self.withheld[kind, namespace, name] = f"{obj} does not create it {reason}"
        elif "*" in name:
            self._patterns.setdefault((kind, namespace), []).append((name, obj))
        else:
            self._names.setdefault((kind, namespace), set()).add(name)
            if product.keys:  # Several resources can write to one Secret.
                is_shared = (namespace, name) in self.keys
                self.keys[namespace, name] = obj, None if is_shared else _keys(obj, product.keys)

    def names(self, kind: str, namespace: str) -> set[str]:
        """Return the names of the objects that are known to be created."""
        return self._names.get((kind, namespace), set())

    def may_create_any(self, kind: str, namespace: str) -> bool:
        """Return whether the namespace may get objects of a kind that are not in the manifests."""
        return bool(self.names(kind, namespace) or self.possible_creator(kind, namespace))

    def possible_creator(self, kind: str, namespace: str, name: Optional[str] = None) -> Optional[InputObject]:
        """Return a custom resource whose operator may create the object, or without `name` any object of the kind."""
        for pattern, obj in self._patterns.get((kind, namespace), ()):
            if name is None or fnmatchcase(name, pattern):
                return obj
        return self._unknown.get(namespace) or self._unknown.get("")


def _products(obj: InputObject) -> Iterator[Product]:
    """Yield the products of an object, with their real names."""
    known = None if obj.is_built_in else custom_kind(obj.group, obj.kind)
    if known:
        for product in known.creates:
            names = [text(value) for _path, value in fields_at(obj.value, "", product.path)] if product.path else []
            yield from (product._replace(name=name) for name in names or [product.name.format(name=obj.name)] if name)
    if obj.kind == "Role" and any(map(_creates_pods, mappings(obj.value.get("rules")))):  # such as build agents
        yield Product("Pod", "*")
    annotations = mapping(obj.metadata.get("annotations"))
    if obj.kind in ("Gateway", "Ingress") and any(map(annotations.get, _CERTIFICATE_REQUESTS)):
        yield from (Product("Secret", text(name)) for _path, name in fields_at(obj.value, "", *_TLS_SECRETS))


def _pod_operators(objects: Sequence[InputObject]) -> Iterator[tuple[str, InputObject]]:
    """Yield the namespace of each service account that a ClusterRole allows to create pods, with its binding."""
    roles = (obj for obj in objects if obj.kind == "ClusterRole")
    names = {obj.name for obj in roles if any(map(_creates_pods, mappings(obj.value.get("rules"))))}
    if not names:
        return
    for obj in objects:
        role = mapping(obj.value.get("roleRef"))
        if role.get("kind") == "ClusterRole" and text(role.get("name")) in names:
            accounts = (each for each in mappings(obj.value.get("subjects")) if each.get("kind") == "ServiceAccount")
            yield from ((obj.namespace or text(each.get("namespace")), obj) for each in accounts)


def _reason_against(obj: InputObject, product: Product) -> str:
    if product.needs and not _has_setting(obj, product.needs):
        return f"without {product.needs}"
    return next((f"with {setting}" for setting in product.unless if _has_setting(obj, setting)), "")


def _has_setting(obj: InputObject, setting: str) -> bool:
    path, _equals, value = setting.partition("=")
    return any(each == value if value else each for _field, each in fields_at(obj.value, "", path))


def _keys(obj: InputObject, keys: Keys) -> Optional[set[str]]:
    found = set(keys.fixed)
    for _path, value in fields_at(obj.value, "", *keys.listed):
        found.update(map(str, value) if isinstance(value, dict) else [text(value)])
    is_open = any(_has_setting(obj, setting) for setting in keys.unless) or any("{{" in key for key in found)
    return None if is_open or not found else found


def _creates_pods(rule: Object) -> bool:
    return "pods" in items(rule.get("resources")) and any(verb in items(rule.get("verbs")) for verb in ("create", "*"))
