# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a pod uses of a ResourceQuota (Kubernetes pkg/quota/v1/evaluator/core/pods.go, 1.28 - 1.38).

Pod specs must be defaulted. An invalid quantity raises `QuantityError`.
"""

from __future__ import annotations

from collections.abc import Iterator

from ..api.objects import Object, fields_at, items, mapping, mappings, text
from ..api.quantity import Quantity, parse_quantity
from ..api.versions import FeatureGates
from .qos import BEST_EFFORT, qos_class
from .requests import pod_limits, pod_requests

ONE = parse_quantity("1")
# Quotas accept these resources with and without the prefix `requests.`.
_STANDARD_RESOURCES = ("cpu", "memory", "ephemeral-storage", "hugepages-")
_POD_TERMS = [
    f"affinity.{kind}.{terms}"
    for kind in ("podAffinity", "podAntiAffinity")
    for terms in (
        "requiredDuringSchedulingIgnoredDuringExecution[]",
        "preferredDuringSchedulingIgnoredDuringExecution[].podAffinityTerm",
    )
]


def pod_usage(spec: Object, gates: FeatureGates) -> Iterator[tuple[str, Quantity]]:
    """Yield the amounts of an unfinished pod, by each name that a quota can limit."""
    yield "pods", ONE
    yield "count/pods", ONE
    for name, amount in pod_requests(spec, gates).items():
        yield f"requests.{name}", amount
        if name.startswith(_STANDARD_RESOURCES):
            yield name, amount
    for name, amount in pod_limits(spec, gates).items():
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
