# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface of scheduler plugins, and the profile and state that they read (pkg/scheduler/framework).

Unlike upstream, a plugin evaluates all nodes in one call: filters take and return bit sets of nodes.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any, Callable, NamedTuple, Optional, TypeVar, Union

from ..api.objects import NO_EXECUTE, NO_SCHEDULE, NodeTerm, SpreadConstraint, Taint, WeightedNodeTerm
from ..resources.resource_names import CPU, MEMORY
from .cluster.cache import Cluster
from .cluster.node_index import UNREACHABLE
from .cluster.node_set import NodeSet, union
from .cluster.pod import Pod, PodInfo

MAX_NODE_SCORE = 100
LEAST_ALLOCATED, MOST_ALLOCATED, CAPACITY_RATIO = "LeastAllocated", "MostAllocated", "RequestedToCapacityRatio"
DEFAULT_RESOURCES = ((CPU, 1), (MEMORY, 1))

Value = TypeVar("Value")
FunctionShape = tuple[tuple[int, int], ...]
"""The points of a piecewise linear function: utilization and score, both in percent."""
PluginScores = Union[list[int], int, None]
"""A score for each node, one score for all nodes, or None if the plugin skips the pod."""


class ScoringStrategy(NamedTuple):
    """The scoringStrategy of NodeResourcesFit."""

    kind: str = LEAST_ALLOCATED
    resources: tuple[tuple[str, int], ...] = DEFAULT_RESOURCES
    shape: FunctionShape = ()


class Profile(NamedTuple):
    """A profile of a KubeSchedulerConfiguration, with upstream's defaults."""

    scheduler_name: str = "default-scheduler"
    disabled_filters: frozenset[str] = frozenset()
    disabled_scores: frozenset[str] = frozenset()
    disabled_post_filters: frozenset[str] = frozenset()
    weights: Mapping[str, int] = {}
    added_affinity: Optional[tuple[NodeTerm, ...]] = None
    added_preferences: tuple[WeightedNodeTerm, ...] = ()
    ignored_resources: frozenset[str] = frozenset()
    ignored_groups: frozenset[str] = frozenset()
    extender_resources: frozenset[str] = frozenset()  # with ignoredByScheduler
    strategy: ScoringStrategy = ScoringStrategy()
    balanced_resources: tuple[tuple[str, int], ...] = DEFAULT_RESOURCES
    hard_pod_affinity_weight: int = 1
    ignore_existing_preferences: bool = False
    default_constraints: Optional[tuple[SpreadConstraint, ...]] = None  # None: defaultingType System
    storage_shape: FunctionShape = ((0, 100), (100, 0))
    percentage_of_nodes: int = 0
    is_kubelet: bool = False  # the kubelet's admission of a pod with spec.nodeName


class CycleState:
    """An incoming pod, its cluster and its profile. Caches only what does not change while pods are placed."""

    def __init__(
        self, pod_info: PodInfo, cluster: Cluster, profile: Profile, cache: Optional[dict[object, Any]] = None
    ) -> None:
        self.pod_info = pod_info
        self.cluster = cluster
        self.gates = cluster.gates
        self.profile = profile
        self.victims: dict[Pod, int] = {}  # the pods that preemption has removed at the moment, with their node
        self.group_scores: dict[int, int] = {}  # the total of the local score plugins, by `Cluster.node_groups`
        self._cache = {} if cache is None else cache

    @cached_property
    def selected_nodes(self) -> NodeSet:
        """The nodes that match nodeSelector and required node affinity (GetRequiredNodeAffinity)."""
        nodes = self.cluster.with_labels(self.pod_info.node_selector)
        if self.pod_info.required_nodes is not None:
            nodes &= self.cluster.in_any_term(self.pod_info.required_nodes)
        return nodes

    @cached_property
    def untolerated_taints(self) -> dict[Taint, NodeSet]:
        """The nodes with an untolerated NoSchedule or NoExecute taint, grouped by the first such taint."""
        by_taint: dict[Taint, NodeSet] = {}
        effects = (NO_EXECUTE,) if self.profile.is_kubelet else (NO_SCHEDULE, NO_EXECUTE)
        if self.cluster.lost and not self.tolerates(UNREACHABLE):
            by_taint[UNREACHABLE] = self.cluster.lost
        for taints, nodes in self.cluster.tainted.items():
            for taint in taints:
                if taint.effect in effects and not self.tolerates(taint):
                    by_taint[taint] = by_taint.get(taint, 0) | nodes
                    break
        return by_taint

    @cached_property
    def untolerated_nodes(self) -> NodeSet:
        return union(self.untolerated_taints.values())

    def tolerates(self, taint: Taint) -> bool:
        """Return whether a toleration of the pod matches the taint."""
        comparisons = self.gates.enabled("TaintTolerationComparisonOperators")
        return any(toleration.tolerates(taint, comparisons) for toleration in self.pod_info.tolerations)

    def cached(self, compute: Callable[[CycleState], Value]) -> Value:
        """Return `compute(self)`, computed once. It must not depend on the pods of the cluster, a cordon or a loss."""
        if compute not in self._cache:
            self._cache[compute] = compute(self)
        value: Value = self._cache[compute]
        return value


class Status(NamedTuple):
    """The nodes that a filter rejects for one reason. Preemption can help on the `resolvable` ones."""

    reason: str
    nodes: NodeSet
    resolvable: NodeSet = 0


class FilterResult(NamedTuple):
    """The result of one filter. Whether the `unknown` nodes pass depends on the `missing` objects."""

    statuses: Sequence[Status] = ()
    unknown: NodeSet = 0
    missing: Sequence[str] = ()

    @property
    def rejected(self) -> NodeSet:
        return union(status.nodes for status in self.statuses)


class PreFilterResult(NamedTuple):
    """The reason to reject the pod on all nodes, or the only nodes that the filters evaluate."""

    rejection: str = ""
    nodes: Optional[NodeSet] = None


SUCCESS = FilterResult()
ALL_NODES = PreFilterResult()


class FilterPlugin(NamedTuple):
    """The Filter and PreFilter extension points of a plugin."""

    name: str
    filter_nodes: Callable[[CycleState, NodeSet], FilterResult]
    pre_filter: Optional[Callable[[CycleState], PreFilterResult]] = None


class ScorePlugin(NamedTuple):
    """The Score and NormalizeScore extension points of a plugin, with its default weight."""

    name: str
    weight: int
    score: Callable[[CycleState, Sequence[int]], PluginScores]
    normalize: Callable[[list[int]], list[int]] = list  # must not depend on how often a score occurs
    is_local: bool = False  # depends only on the resources of the node, so equal nodes share a score


def unschedulable(*statuses: Status) -> FilterResult:
    """Return a result with the statuses that reject at least one node."""
    rejecting = [status for status in statuses if status.nodes]
    return FilterResult(rejecting) if rejecting else SUCCESS


def default_normalize(scores: list[int]) -> list[int]:
    """Return the scores in percent of the highest (DefaultNormalizeScore)."""
    highest = max(scores, default=0)
    return [MAX_NODE_SCORE * score // highest for score in scores] if highest else [0] * len(scores)


def utilization_score(shape: FunctionShape, requested: int, capacity: int) -> int:
    """Return the score of a utilization, truncated like Go's division (BuildBrokenLinearFunction)."""
    utilization = requested * 100 // capacity if capacity and requested <= capacity else 100
    for index, (right, top) in enumerate(shape):
        if utilization <= right:
            if index == 0:
                return top
            left, bottom = shape[index - 1]
            rise = (top - bottom) * (utilization - left)
            return bottom + (rise // (right - left) if rise >= 0 else -(-rise // (right - left)))
    return shape[-1][1]
