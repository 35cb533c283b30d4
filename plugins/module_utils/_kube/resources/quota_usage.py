# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a pod uses of a ResourceQuota (Kubernetes pkg/quota/v1/evaluator/core/pods.go, 1.28 - 1.38).

Pod specs must be defaulted. An invalid quantity raises `QuantityError`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from ..api.objects import Object, fields_at, items, mapping, mappings, text
from ..api.quantity import Quantity, parse_quantity
from ..api.versions import FeatureGates
from .qos import BEST_EFFORT, qos_class
from .requests import is_pod_level_set, pod_level_resources, pod_limits, pod_requests
from .resource_lists import REQUESTS, all_containers, resource_list, resources_of

ONE = parse_quantity("1")
# Quotas accept these resources with and without the prefix `requests.`.
_STANDARD_RESOURCES = ("cpu", "memory", "ephemeral-storage", "hugepages-")
_LIMITED_RESOURCES = ("cpu", "memory", "ephemeral-storage")  # A quota ignores the limits of all others.
_COMPUTE_RESOURCES = frozenset(["cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"])
_POD_TERMS = [
    f"affinity.{kind}.{terms}"
    for kind in ("podAffinity", "podAntiAffinity")
    for terms in (
        "requiredDuringSchedulingIgnoredDuringExecution[]",
        "preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm",
    )
]


class Quota(NamedTuple):
    """A ResourceQuota. `scopes` are scope selector requirements; `used` is from its status."""

    name: str
    namespace: str
    hard: Mapping[str, Quantity]
    scopes: Sequence[Object]
    used: Mapping[str, Quantity] = {}

    def applies_to(self, spec: Object, gates: FeatureGates) -> bool:
        """Return whether a pod matches all scopes."""
        return all(matches_scope(spec, scope, gates) for scope in self.scopes)

    def describe(self, resource: str) -> str:
        """Return the limit of a resource as a phrase."""
        return f"ResourceQuota {self.name} limits {resource} to {self.hard[resource]}"


def parse_quota(namespace: str, name: str, value: Object) -> Quota:
    """Return a ResourceQuota without its status."""
    spec = mapping(value.get("spec"))
    return Quota(name, namespace, resource_list(spec.get("hard")), quota_scopes(spec))


def missing_amounts(quota: Quota, spec: Object, gates: FeatureGates) -> Iterator[str]:
    """Yield each request or limit that a quota requires, with the containers that lack it (Constraints)."""
    if is_pod_level_set(spec, gates) and not gates.has("quotas need what the pod level lacks"):
        return
    for name in sorted(_COMPUTE_RESOURCES.intersection(quota.hard)):
        kind, _dot, resource = name.rpartition(".")
        if not kind:
            kind = REQUESTS
        if resource in pod_level_resources(spec, kind, gates):
            continue
        lacking = []
        for container in all_containers(spec):
            amounts = resources_of(container, kind)
            if resource not in amounts:
                lacking.append(text(container.get("name")))
        if lacking:
            yield f"{name} for {', '.join(lacking)}"


def pod_usage(spec: Object, gates: FeatureGates) -> Iterator[tuple[str, Quantity]]:
    """Yield the amounts of an unfinished pod, by each name that a quota can limit."""
    yield "pods", ONE
    yield "count/pods", ONE
    for name, amount in pod_requests(spec, gates).items():
        yield f"requests.{name}", amount
        if name.startswith(_STANDARD_RESOURCES):
            yield name, amount
    for name, amount in pod_limits(spec, gates).items():
        if name in _LIMITED_RESOURCES:
            yield f"limits.{name}", amount


def quota_scopes(quota_spec: Object) -> list[Object]:
    """Return `scopes` and `scopeSelector` as one list of requirements."""
    scopes: list[Object] = [{"scopeName": scope, "operator": "Exists"} for scope in items(quota_spec.get("scopes"))]
    return [*scopes, *mappings(mapping(quota_spec.get("scopeSelector")).get("matchExpressions"))]


def matches_scope(spec: Object, scope: Object, gates: FeatureGates) -> bool:
    """Return whether a pod meets one requirement of `quota_scopes`."""
    name, operator = text(scope.get("scopeName")), scope.get("operator")
    if name in ("Terminating", "NotTerminating"):
        return (spec.get("activeDeadlineSeconds") is not None) == (name == "Terminating")
    if name in ("BestEffort", "NotBestEffort"):
        return (qos_class(spec, gates) == BEST_EFFORT) == (name == "BestEffort")
    if name == "PriorityClass":
        priority, values = text(spec.get("priorityClassName")), map(text, items(scope.get("values")))
        matches = bool(priority) if operator in ("Exists", "DoesNotExist") else priority in values
        return matches != (operator in ("NotIn", "DoesNotExist"))
    terms = (mapping(term) for _path, term in fields_at(spec, "", *_POD_TERMS))
    return name == "CrossNamespacePodAffinity" and any(
        term.get("namespaces") or term.get("namespaceSelector") is not None for term in terms
    )
