# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes that Karpenter can add. EKS Auto Mode and node auto-provisioning of AKS use the same API.

Source: kubernetes-sigs/karpenter pkg/apis/v1 (NodePool, WellKnownLabels).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator

from ...api.objects import Object, field_at, int_or_default, items, mapping, mappings, string_map, text
from ...api.selectors import Requirement, parse_int64
from ...api.workloads import api_group
from ...resources.resource_names import CPU, MEMORY
from ..cluster.node import parse_amounts, parse_node
from ..cluster.node_set import node_count, node_names
from ..cluster.snapshot import namespaced_name
from ..results.details import format_amount
from .new_nodes import Demand, NodeModels, Offer
from .pools import Pool

GROUP, KIND, POOL_LABEL = "karpenter.sh", "NodePool", "karpenter.sh/nodepool"
_WELL_KNOWN = (
    "eks.amazonaws.com/compute-type",
    "eks.amazonaws.com/instance-",
    "karpenter.",
    "kubernetes.azure.com/",
    "kubernetes.io/arch",
    "kubernetes.io/os",
    "node.kubernetes.io/instance-type",
    "node.kubernetes.io/windows-build",
    "topology.k8s.aws/",
    "topology.kubernetes.io/",
)


def node_pools(objects: Iterable[Object]) -> list[Object]:
    """Return the NodePools among the objects, the highest weight first. The last of a name counts."""
    pools = {
        namespaced_name(each)[1]: each for each in objects if each.get("kind") == KIND and api_group(each) == GROUP
    }
    return sorted(pools.values(), key=lambda each: -int_or_default(field_at(each, "spec.weight")))


class Karpenter:
    """The NodePools of a cluster, and what is left of their limits."""

    def __init__(self, pools: Iterable[Object], models: NodeModels) -> None:
        self._models = models
        self._pools = [(each, _parse_pool(each, models)) for each in pools]
        self._used = {pool.title: _usage(each, pool, models) for each, pool in self._pools}

    def offers(self, demand: Demand, prefix: str) -> Iterator[Offer]:
        """Yield the offer of each pool. The pending pods count against the limits of the first that takes them."""
        needed = {name: amount * demand.pending for name, amount in demand.pod_info.requests.items() if amount}
        needed, is_charged = {CPU: 1, MEMORY: 1, "nodes": 1, **needed}, False
        for index, (document, pool) in enumerate(self._pools):
            offer = self._offer(pool, demand, f"{prefix}-{index}")
            if offer.objects and (refusal := _refusal(document, self._used[pool.title], needed)):
                offer = Offer(pool.title, refusal=refusal)
            if offer.objects and not (is_charged or offer.doubt):
                self._used[pool.title].update(needed)
                is_charged = True
            yield offer

    def _offer(self, pool: Pool, demand: Demand, prefix: str) -> Offer:
        """Karpenter ignores the resources of device plugins, unless a NodeOverlay declares them."""
        offer, cluster = pool.offer(self._models, demand, prefix), self._models.cluster
        requested = (name for name in demand.pod_info.requests if "/" in name or name.startswith("hugepages-"))
        advertised = [name for name in requested if pool.members & ~cluster.allocatable(name).below(1)]
        if offer.objects or not advertised:
            return offer
        offer = pool._replace(has_any_resource=True).offer(self._models, demand, prefix)
        return offer._replace(doubt=f"a NodeOverlay declares {advertised[0]}")


def _refusal(document: Object, used: Counter[str], needed: dict[str, int]) -> str:
    conditions = mappings(field_at(document, "status.conditions"))
    if any(each.get("type") == "Ready" and each.get("status") == "False" for each in conditions):
        return "is not ready"
    if field_at(document, "spec.replicas") is not None:
        return "has a fixed size"
    for name, limit in parse_amounts(field_at(document, "spec.limits")).items():
        if name in needed and used[name] + needed[name] > limit:
            return f"would exceed its limit of {format_amount(name, limit)} {name}"
    return ""


def _parse_pool(document: Object, models: NodeModels) -> Pool:
    name, template = namespaced_name(document)[1], mapping(field_at(document, "spec.template"))
    labels = {**string_map(field_at(template, "metadata.labels")), POOL_LABEL: name}
    requirements = [Requirement(key, "In", (value,)) for key, value in labels.items()]
    requirements += map(_requirement, mappings(field_at(template, "spec.requirements")))
    members = models.cluster.with_labels({POOL_LABEL: name})
    return Pool(f"{KIND} {name}", requirements, parse_node(template).taints, _is_well_known, members)


def _requirement(entry: Object) -> Requirement:
    key, operator, values = (
        text(entry.get("key")),
        text(entry.get("operator")),
        tuple(map(str, items(entry.get("values")))),
    )
    if operator in ("Gte", "Lte") and values:
        return Requirement(key, operator[:2], (str((parse_int64(values[0]) or 0) + (1 if operator == "Lte" else -1)),))
    return Requirement(key, operator, values)


def _is_well_known(key: str) -> bool:
    return key.startswith(_WELL_KNOWN)


def _usage(document: Object, pool: Pool, models: NodeModels) -> Counter[str]:
    """Return the capacity of the pool's nodes."""
    used = Counter({"nodes": node_count(pool.members)})
    for name in node_names(pool.members, models.cluster.names):
        status = mapping(models.documents[name].get("status"))
        used.update(parse_amounts(status.get("capacity") or status.get("allocatable")))
    return Counter({**used, **parse_amounts(field_at(document, "status.resources"))})
