# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a drain needs to know about each pod: who recreates it, and which disruption budgets protect it.

Sources, Kubernetes 1.33 to 1.37: kubectl pkg/drain/filters.go, pkg/registry/core/pod/storage/eviction.go, and
pkg/controller/disruption/disruption.go.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional

from ...._base.errors import InputError, Problem
from ...api.objects import Object, field_at, int_or_default, mapping, mappings, string_map, text
from ...api.selectors import EVERYTHING, selects
from ...api.workloads import WorkloadKey
from ...resources.limit_ranges import LimitRange
from ..cluster.domain_counts import index_labels
from ..cluster.owners import has_custom_owner, owners_of
from ..cluster.pod import Pod, PodInfo, is_terminal, unready_reason
from ..cluster.pod_index import Label
from ..cluster.snapshot import Document, Snapshot, namespaced_name
from ..cluster.terms import pod_selector
from ..results.admission import read_limit_ranges
from .replacements import newer_template, with_current_defaults, with_template
from .rollout_limits import scaled_value

MIRROR = "kubernetes.io/config.mirror"
_SPREAD_BY_DEFAULT = ("ReplicaSet", "ReplicationController", "StatefulSet")
_WITHOUT_SCALE = ("DaemonSet", "Job", "Node")


@dataclass(frozen=True, eq=False)
class Budget:
    """A PodDisruptionBudget. It requires `desired` of `expected` pods; `healthy` is their number in the snapshot."""

    name: str
    expected: int
    desired: int
    healthy: int
    evicts_unhealthy: bool
    has_operator: bool = False  # A custom resource owns it directly.
    has_failed: bool = False  # Its controller reports SyncFailed.
    setting: str = ""  # minAvailable or maxUnavailable

    @property
    def never_allows(self) -> bool:
        """Whether it rejects the eviction of a ready pod even while all pods are ready."""
        return self.has_failed or 0 < self.expected <= self.desired

    def objection(self, healthy: int) -> str:
        """Return why it rejects an eviction."""
        name = f"the PodDisruptionBudget {self.name}"
        if self.expected <= 0:
            return f"{name} allows no eviction, because it cannot determine the number of replicas"
        return f"{name} requires {self.desired} of {self.expected} pods, with {healthy} healthy"

    def disruptions_allowed(self, healthy: int) -> int:
        """Return the value of the status with that many healthy pods (updatePdbStatus)."""
        return max(healthy - self.desired, 0) if self.expected > 0 else 0

    def allows(self, healthy: int, is_ready: bool) -> bool:
        """Return whether the eviction API removes a running pod (EvictionREST.Create)."""
        is_free = not is_ready and (self.evicts_unhealthy or healthy >= self.desired > 0)
        return is_free or self.disruptions_allowed(healthy) > 0


@dataclass(eq=False)
class Controller:
    """What recreates a pod. `kind` is empty for a bare pod, and `Node` for a static one."""

    kind: str
    workload: WorkloadKey  # the topmost known owner, or the pod itself
    spec: Document
    node_name: str  # of the pod template
    stored: Document = field(default_factory=dict)  # the object that has the template
    limit_ranges: Sequence[LimitRange] = ()  # of its namespace
    ordered: dict[int, str] = field(default_factory=dict)  # the pods of an OrderedReady StatefulSet by ordinal
    _replacements: dict[PodInfo, PodInfo] = field(default_factory=dict)
    _updated: dict[tuple[PodInfo, bool], PodInfo] = field(default_factory=dict)

    @property
    def is_ignored(self) -> bool:
        """Whether a drain leaves the pods on their node."""
        return self.kind in ("DaemonSet", "Node")

    def updated(self, old: PodInfo, template: Object, snapshot: Snapshot) -> PodInfo:
        """Return a pod with the values of a newer `template`, and today's defaults. Equal pods share the result."""
        key = old, bool(template)
        if key not in self._updated:
            new = with_template(old, template, snapshot) if template else old
            if self.limit_ranges:
                new = with_current_defaults(new, mapping(field_at(self.stored, "spec.template")), self.limit_ranges)
            self._updated[key] = new
        return self._updated[key]

    def unscheduled(self, old: PodInfo) -> PodInfo:
        """Return an equal pod without a node. Its controller's selector spreads it (plugins/helper/spread.go)."""
        if old not in self._replacements:
            value = self.spec.get("selector") if self.kind in _SPREAD_BY_DEFAULT else None
            selector = pod_selector({"matchLabels": value} if self.kind == "ReplicationController" else value)
            spec = {**old.spec, "nodeName": self.node_name} if self.node_name else old.spec
            new = replace(old, spec=spec, status=None, controller_selector=selector or EVERYTHING)
            self._replacements[old] = self._replacements[new] = new
        return self._replacements[old]


@dataclass(eq=False)
class Evictable:
    """A pod of the snapshot and its replacements, which keep its name."""

    document: Document
    controller: Controller
    is_starting: bool  # On its node, it is still in the phase Pending, so no budget protects it.
    is_healthy: bool
    has_operator: bool = False  # A custom resource owns it directly.
    ordinal: int = 0
    budgets: list[Budget] = field(default_factory=list)
    template: Object = field(default_factory=dict)  # set if the pod may differ from it

    @property
    def awaits_operator(self) -> bool:
        """Whether an operator may lift its budget, as Longhorn and CloudNativePG do once the node is cordoned."""
        return len(self.budgets) == 1 and (self.has_operator or self.budgets[0].has_operator)

    def replacement(self, pod: Pod, snapshot: Snapshot) -> PodInfo:
        """Return what the scheduler gets in place of a pod of the snapshot. One without a node stays as it is."""
        pod_info = pod.pod_info
        if pod.node_name and (self.template or self.controller.limit_ranges):
            pod_info = self.controller.updated(pod_info, self.template, snapshot)
        return self.controller.unscheduled(pod_info)


Evictables = tuple[dict[tuple[str, str], Evictable], list[Budget]]


def read_evictables(snapshot: Snapshot) -> Evictables:
    """Return the unfinished pods by namespace and name, and the budgets in the order of the snapshot.

    Raise InputError if two pods have the same name.
    """
    pods: dict[tuple[str, str], Evictable] = {}
    by_label: dict[tuple[str, Label], list[tuple[dict[str, str], Evictable]]] = defaultdict(list)
    for document, controller in _with_controllers(snapshot):
        namespace, name = key = namespaced_name(document)
        if key in pods:
            raise InputError([Problem(f"snapshot: Pod {namespace}/{name}", "appears twice", "a unique metadata.name")])
        metadata, is_assigned = mapping(document.get("metadata")), bool(field_at(document, "spec.nodeName"))
        is_starting = is_assigned and field_at(document, "status.phase") == "Pending"
        is_healthy = is_assigned and metadata.get("deletionTimestamp") is None and not unready_reason(document)
        pod = pods[key] = Evictable(document, controller, is_starting, is_healthy, has_custom_owner(document))
        pod.template = newer_template(document, controller.kind, controller.stored)
        if controller.kind == "StatefulSet" and controller.spec:
            suffix = name.rpartition("-")[2]
            if controller.spec.get("podManagementPolicy") != "Parallel" and suffix.isdecimal() and len(suffix) < 10:
                pod.ordinal = int(suffix)
                controller.ordered[pod.ordinal] = name
        labels = string_map(metadata.get("labels"))
        for label in (None, *labels.items()):
            by_label[namespace, label].append((labels, pod))
    budgets = []
    for document in snapshot.of("PodDisruptionBudget"):
        namespace, selector = namespaced_name(document)[0], pod_selector(field_at(document, "spec.selector"))
        candidates = (each for label in index_labels(selector) for each in by_label[namespace, label])
        selected = [pod for labels, pod in candidates if selects(selector, labels)]
        budgets.append(_parse_budget(document, selected))
        for pod in selected:
            pod.budgets.append(budgets[-1])
    return pods, budgets


def _with_controllers(snapshot: Snapshot) -> Iterator[tuple[Document, Controller]]:
    kinds = (*_SPREAD_BY_DEFAULT, "Deployment", "Job")
    stored = {(kind, *namespaced_name(document)): document for kind in kinds for document in snapshot.of(kind)}
    controllers: dict[WorkloadKey, Controller] = {}
    ranges = read_limit_ranges(snapshot, [])
    for document in (each for each in snapshot.of("Pod") if not is_terminal(each)):
        metadata = mapping(document.get("metadata"))
        is_owned = any(each.get("controller") is True for each in mappings(metadata.get("ownerReferences")))
        if MIRROR in mapping(metadata.get("annotations")) or not is_owned:
            kind = "Node" if MIRROR in mapping(metadata.get("annotations")) else ""
            yield document, Controller(kind, ("Pod", *namespaced_name(document)), {}, "")
            continue
        owners = list(owners_of(document))
        if owners[0] not in controllers:
            workload = next((each for each in owners if each[0] == "Deployment"), owners[0])
            # A snapshot has no template in the ReplicaSets of a Deployment.
            own, top = stored.get(owners[0], {}), stored.get(workload, {})
            holder = own if field_at(own, "spec.template") else top
            node_name = text(field_at(holder, "spec.template.spec.nodeName"))
            spec = mapping(own.get("spec"))
            controllers[owners[0]] = Controller(
                owners[0][0], workload, spec, node_name, top, ranges.get(workload[1], ())
            )
        yield document, controllers[owners[0]]


def stored_budget(document: Document) -> Budget:
    """Return a budget with the numbers of its status, as the eviction API reads them."""
    status, policy = mapping(document.get("status")), field_at(document, "spec.unhealthyPodEvictionPolicy")
    has_failed = any(each.get("reason") == "SyncFailed" for each in mappings(status.get("conditions")))
    expected, desired = (
        0 if has_failed else int_or_default(status.get(key)) for key in ("expectedPods", "desiredHealthy")
    )
    name, healthy = namespaced_name(document)[1], int_or_default(status.get("currentHealthy"))
    budget = Budget(name, expected, desired, healthy, policy == "AlwaysAllow", has_custom_owner(document), has_failed)
    settings = (key for key in ("minAvailable", "maxUnavailable") if field_at(document, f"spec.{key}") is not None)
    return replace(budget, setting=next(settings, ""))


def _parse_budget(document: Document, pods: Sequence[Evictable]) -> Budget:
    """Prefer the numbers of the status, because only the controller knows the scale of custom resources."""
    budget = replace(stored_budget(document), healthy=sum(pod.is_healthy for pod in pods))
    if budget.has_failed or field_at(document, "status.observedGeneration"):
        return budget
    expected, desired = _expected_pods(mapping(document.get("spec")), pods) or (0, 0)
    return replace(budget, expected=expected, desired=desired)


def _expected_pods(spec: Document, pods: Sequence[Evictable]) -> Optional[tuple[int, int]]:
    """Return the expected and the required pods, as if each controller had all its replicas (getExpectedPodCount)."""
    minimum, maximum = spec.get("minAvailable"), spec.get("maxUnavailable")
    if maximum is None and not isinstance(minimum, str):
        return None if minimum is None else (len(pods), int_or_default(minimum))
    if any(pod.controller.kind in _WITHOUT_SCALE for pod in pods):
        return None
    scale = sum(bool(pod.controller.kind) for pod in pods)
    count = scaled_value(scale, minimum if maximum is None else maximum, up=True)
    return scale, count if maximum is None else max(scale - count, 0)
