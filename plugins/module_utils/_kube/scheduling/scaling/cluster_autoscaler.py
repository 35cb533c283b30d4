# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes that Cluster Autoscaler can add: copies of the nodes of a group, up to its maximum size.

Source: kubernetes/autoscaler cluster-autoscaler/FAQ.md, "How does scale-up work?" (1.28 - 1.35). Only the cloud
knows to which group a node belongs, and what the nodes of an empty group look like; the gate goes by their names.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import cycle
from typing import NamedTuple, Optional

from ...api.node_groups import NODE_GROUP, node_groups
from ...api.objects import Object, field_at, int_or_default, integer, items, mappings, text
from ...api.selectors import Requirement
from ..cluster.drivers import ZONE
from ..cluster.node_set import NodeSet, group_nodes, node_count, node_numbers, node_set, union
from ..cluster.pod import is_terminal
from ..cluster.snapshot import Snapshot, namespaced_name
from .instance_types import INSTANCE_TYPE
from .karpenter import POOL_LABEL
from .new_nodes import MAX_NEW_NODES, Demand, Model, NodeModels, Offer
from .node_kinds import required_labels
from .pools import Pool

_GROUP_LABELS = (
    "agentpool",
    "alpha.eksctl.io/nodegroup-name",
    "cloud.google.com/gke-nodepool",
    "eks.amazonaws.com/nodegroup",
    "hcloud/node-group",
    "kops.k8s.io/instancegroup",
    "kubernetes.azure.com/agentpool",
)
_IMAGE = re.compile(r"(.*/)?cluster-autoscaler[^/]*")
_NODES_FLAG = re.compile(r"--nodes=[0-9]+:([0-9]{1,9}):(?:.*:)?([^:]+)")
_GKE_NAME_LENGTH = 16  # GKE shortens the name of a node pool in that of its instance group.


class NodeGroup(NamedTuple):
    """A node group. `size` is None if unknown."""

    name: str
    size: Optional[int]
    max_size: int


def find_node_groups(snapshot: Snapshot) -> Optional[list[NodeGroup]]:
    """Return the known node groups, or None if the snapshot shows no Cluster Autoscaler."""
    saved = [*snapshot.of(NODE_GROUP), *(group for each in snapshot.of("ConfigMap") for group in node_groups(each))]
    groups = [
        NodeGroup(
            namespaced_name(each)[1].rpartition("/")[2], integer(each.get("size")), int_or_default(each["maxSize"])
        )
        for each in saved
        if "maxSize" in each
    ]
    if groups:
        return groups
    specs = [each.get("spec") for each in snapshot.of("Pod") if not is_terminal(each)]
    specs += [
        field_at(each, "spec.template.spec")
        for each in snapshot.of("Deployment")
        if field_at(each, "spec.replicas") != 0
    ]
    containers = (each for spec in specs for each in mappings(field_at(spec, "containers")))
    own = [each for each in containers if _IMAGE.fullmatch(text(each.get("image")))]
    flags = (text(flag) for each in own[:1] for field in ("command", "args") for flag in items(each.get(field)))
    return (
        [NodeGroup(match[2], None, int(match[1])) for match in map(_NODES_FLAG.fullmatch, flags) if match]
        if own
        else None
    )


class _Members(NamedTuple):
    title: str
    nodes: NodeSet
    room: int


class ClusterAutoscaler:
    """The node groups of a cluster with their nodes."""

    def __init__(self, groups: Sequence[NodeGroup], models: NodeModels, demands: Sequence[Demand]) -> None:
        self._models = models
        self._demands = demands
        cluster = models.cluster
        others = cluster.all_nodes & ~cluster.control_plane & ~cluster.having(POOL_LABEL)
        self._members: list[_Members] = []
        unmatched = []
        for group in sorted(groups, key=lambda each: -len(each.name)):
            nodes = node_set(
                number for number in node_numbers(others) if group.size != 0 and self._is_in(group, number)
            )
            others &= ~nodes
            if nodes:
                size = node_count(nodes) if group.size is None else group.size
                self._members.append(_Members(f"node group {group.name}", nodes, group.max_size - size))
            else:
                unmatched.append(group)
        self._empty = [each for each in unmatched if not each.size and each.max_size]
        self._members += self._guessed_members(others, [each for each in unmatched if each.size != 0], bool(groups))
        self._objects: dict[int, list[Object]] = {}

    def _is_in(self, group: NodeGroup, number: int) -> bool:
        node = self._models.cluster.nodes[number]
        values = (node.labels[key] for key in _GROUP_LABELS if key in node.labels)
        return node.name.startswith(group.name.removesuffix("-grp")) or any(_names(group, value) for value in values)

    def _guessed_members(self, nodes: NodeSet, unmatched: Sequence[NodeGroup], knows_groups: bool) -> list[_Members]:
        """Each remaining kind of node may belong to any group whose nodes were not recognized."""
        if knows_groups and not unmatched:
            return []
        cluster = self._models.cluster
        room = sum(each.max_size - (each.size or 0) for each in unmatched) if knows_groups else MAX_NEW_NODES
        kinds = group_nodes((number, self._kind(number)) for number in node_numbers(nodes))
        first = {each: cluster.names[next(node_numbers(each))] for each in kinds.values()}
        return [_Members(f"the node group of {name}", each, room) for each, name in first.items()]

    def _kind(self, number: int) -> object:
        node = self._models.cluster.nodes[number]
        labels = {
            key: value for key, value in node.labels.items() if key in (INSTANCE_TYPE, *_GROUP_LABELS) or "/" not in key
        }
        return node.taints, node.allocatable.get("cpu"), frozenset(node.allocatable), frozenset(labels.items())

    def offers(self, demand: Demand, prefix: str) -> Iterator[Offer]:
        """Yield the offer of each group. The groups with nodes offer the same objects to all demands."""
        models, pod = self._models, demand.pod_info
        for index, (title, nodes, room) in enumerate(self._members):
            usable = nodes & models.usable_nodes(pod)
            if not usable:
                yield Offer(title, refusal="lacks the pod's labels, or has a taint")
            elif not models.large_enough(pod, usable):
                yield Offer(title, refusal="has too small nodes")
            elif room <= 0:
                yield Offer(title, refusal="has its maximum size")
            else:
                yield Offer(title, self._copies(index))
        yield from (self._from_zero(group, demand, f"{prefix}-{group.name}") for group in self._empty)

    def _copies(self, index: int) -> list[Object]:
        if index not in self._objects:
            models, (_title, nodes, room) = self._models, self._members[index]
            wanted = [
                (each, usable) for each in self._demands if (usable := nodes & models.usable_nodes(each.pod_info))
            ]
            keys = [ZONE, *(key for each, _usable in wanted for key in required_labels(each.pod_info))]
            sources = models.one_per_domain(union(usable for _demand, usable in wanted), keys)
            count = min(room, len(sources) * sum(each.nodes for each, _usable in wanted), MAX_NEW_NODES)
            names = zip(cycle(sources), (f"group-{index}-{number}" for number in range(count)))
            self._objects[index] = [each for source, name in names for each in models.copies(Model(source), [name])]
        return self._objects[index]

    def _from_zero(self, group: NodeGroup, demand: Demand, prefix: str) -> Offer:
        """Assume that the nodes of an empty group have what the pod needs, unless it selects another group."""
        selected = required_labels(demand.pod_info)
        own = [Requirement(key, "In", (value,)) for key, value in selected.items() if _names(group, value)]
        pool = Pool(f"node group {group.name}", own, (), lambda key: key not in _GROUP_LABELS, has_any_resource=True)
        offer = pool.offer(self._models, demand._replace(pods=min(demand.pods, group.max_size)), prefix)
        doubt = "" if own else "its nodes suit the pod; the group is empty, so they are unknown"
        return offer._replace(objects=offer.objects[: group.max_size], doubt=doubt)


def _names(group: NodeGroup, value: str) -> bool:
    """Return whether a label value is a part of the group's name."""
    short = value[:_GKE_NAME_LENGTH] if group.name.endswith("-grp") else value
    return bool(value) and any(
        re.search(rf"(^|[-._]){re.escape(each)}($|[-._])", group.name) for each in (value, short)
    )
