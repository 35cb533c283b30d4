# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What objects other than pods use of a ResourceQuota.

Source: Kubernetes pkg/quota/v1/evaluator/core/{persistent_volume_claims,registry,services}.go (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple, Optional

from ...api.objects import mapping, mappings, text
from ...api.quantity import ZERO, Quantity, multiply
from ...resources.quota_usage import ONE
from ...resources.resource_lists import resource_list
from ...scheduling.cluster.storage import parse_claim
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, Workload, name_of
from .claims import CLAIM
from .quotas import PodEvaluator

_MAX_CLAIMS = 10_000
# Quotas accept these resources with and without the prefix `count/`.
_LEGACY_COUNTS = frozenset(
    ["configmaps", "persistentvolumeclaims", "replicationcontrollers", "resourcequotas", "secrets", "services"]
)
# The controller of the kind creates at least one of these.
_CHILD_COUNTS = {"CronJob": "count/jobs.batch", "Deployment": "count/replicasets.apps"}


class ObjectUsage(NamedTuple):
    """What an object uses. `added` is the part that is not in use yet, or None if that is unknown."""

    obj: InputObject
    amounts: Mapping[str, Quantity]
    added: Optional[Mapping[str, Quantity]]


def object_usages(context: CheckContext, pods: PodEvaluator, namespaces: Iterable[str]) -> dict[str, list[ObjectUsage]]:
    """Return the usage of the objects in each namespace, followed by that of the claims which workloads create."""
    usages: dict[str, list[ObjectUsage]] = {namespace: [] for namespace in namespaces}
    for obj in context.by_identity.values():
        if obj.namespace in usages:
            amounts = dict(_object_usage(context, obj, obj.value))
            added = _added(context, obj, amounts) if context.is_complete(obj.kind) else None
            usages[obj.namespace].append(ObjectUsage(obj, amounts, added))
    for workload in (each for each in context.workloads if each.namespace in usages):
        for claim, names in _generated_claims(workload, min(pods.pod_range(workload)[0], _MAX_CLAIMS)):
            count = sum(not context.exists(CLAIM, workload.namespace, name) for name in names)
            amounts = {name: multiply(amount, count) for name, amount in _claim_usage(context, claim)}
            added = amounts if context.is_complete(CLAIM) else None
            usages[workload.namespace].append(ObjectUsage(workload.owner, amounts, added))
    return usages


def _added(context: CheckContext, obj: InputObject, amounts: Mapping[str, Quantity]) -> Mapping[str, Quantity]:
    """An update is charged for what it adds, and a rollout creates one more ReplicaSet."""
    stored, workload = context.stored(obj), context.by_key.get((obj.kind, obj.namespace, obj.name))
    before = dict(_object_usage(context, obj, stored)) if stored else {}
    if workload and obj.kind == "Deployment" and context.updates.changes_pods(workload.ref):
        before.pop(_CHILD_COUNTS[obj.kind], None)
    return {name: max(amount - before.get(name, ZERO), ZERO) for name, amount in amounts.items()}


def _object_usage(context: CheckContext, obj: InputObject, value: Object) -> Iterator[tuple[str, Quantity]]:
    resource = _resource_name(obj.kind.lower()) + (f".{obj.group}" if obj.group else "")
    yield f"count/{resource}", ONE
    if obj.kind in _CHILD_COUNTS:
        yield _CHILD_COUNTS[obj.kind], ONE
    if resource in _LEGACY_COUNTS:
        yield resource, ONE
    if resource == "services":
        yield from _service_usage(mapping(value.get("spec")))
    elif resource == "persistentvolumeclaims":
        yield from _claim_usage(context, value, context.stored(obj))


def _service_usage(spec: Object) -> Iterator[tuple[str, Quantity]]:
    ports = list(mappings(spec.get("ports")))
    if spec.get("type") == "LoadBalancer":
        yield "services.loadbalancers", ONE
        if spec.get("allocateLoadBalancerNodePorts") is False:
            ports = [port for port in ports if port.get("nodePort")]
    if spec.get("type") in ("LoadBalancer", "NodePort"):
        yield "services.nodeports", multiply(ONE, len(ports))


def _claim_usage(
    context: CheckContext, claim: Object, stored: Optional[Object] = None
) -> Iterator[tuple[str, Quantity]]:
    spec = mapping(claim.get("spec"))
    requests = resource_list(mapping(spec.get("resources")).get("requests"))
    parsed = parse_claim(stored or claim)
    storage_class = parsed.storage_class if parsed.names_class else context.storage.default_class
    yield "count/persistentvolumeclaims", ONE
    for prefix in ["", f"{storage_class}.storageclass.storage.k8s.io/"] if storage_class else [""]:
        yield f"{prefix}persistentvolumeclaims", ONE
        if "storage" in requests:
            yield f"{prefix}requests.storage", requests["storage"]


def _generated_claims(workload: Workload, pods: int) -> Iterator[tuple[Object, list[str]]]:
    """Yield each volumeClaimTemplate and generic ephemeral volume with the names of its claims."""
    if workload.kind == "StatefulSet":
        for template in mappings(workload.owner.spec.get("volumeClaimTemplates")):
            yield template, [f"{name_of(template)}-{workload.name}-{ordinal}" for ordinal in workload.ordinals(pods)]
    for volume in mappings(workload.spec.get("volumes")):
        claim = mapping(volume.get("ephemeral")).get("volumeClaimTemplate")
        if isinstance(claim, dict):
            suffixes = [""] if workload.ref.is_pod else [f"-{number}" for number in range(pods)]
            yield claim, [f"{workload.name}{suffix}-{text(volume.get('name'))}" for suffix in suffixes]


def _resource_name(kind: str) -> str:
    """Guess the plural of a lowercase kind."""
    if kind == "endpoints":
        return kind
    if kind.endswith("y") and kind[-2:-1] not in "aeiou":
        return f"{kind[:-1]}ies"
    return f"{kind}es" if kind.endswith("s") else f"{kind}s"
