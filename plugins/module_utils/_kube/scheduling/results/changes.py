# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each filter plugin, the changes that make a pod pass it on the first or best node of a group."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Callable, NamedTuple, Optional, Union

from ...api.objects import int_or_default, mapping, mappings
from ...kubelet.eviction import CRITICAL_PRIORITY
from ...resources.resource_names import EPHEMERAL_STORAGE, MEMORY
from ..cluster.node import CONTROL_PLANE_KEYS, is_state_taint, parse_amounts
from ..cluster.node_set import NodeSet, first_node, node_numbers
from ..cluster.pod import AFFINITY, ANTI_AFFINITY, PodInfo
from ..cluster.terms import PREFERRED, REQUIRED, affinity_of
from ..framework import CycleState
from ..plugins import inter_pod_affinity
from .details import format_amount, format_taint, readable_amount, shortages, untolerated_taints

MEBIBYTE = 1 << 20
CORDON_TAINT = "node.kubernetes.io/unschedulable"  # The node controller removes it when the node is uncordoned.
UNINITIALIZED_TAINT = "node.cloudprovider.kubernetes.io/uninitialized"
# The images of a pod may not run on another platform.
PLATFORM_LABELS = ("beta.kubernetes.io/arch", "beta.kubernetes.io/os", "kubernetes.io/arch", "kubernetes.io/os")
Path = Sequence[Union[str, int]]


class SuggestedChange(NamedTuple):
    """A change of one field of the pod spec, or the uncordoning of a node."""

    text: str
    field: str
    before: Any
    after: Any
    patch: Mapping[Path, Any] = {}  # the effect on the filters: new values in the pod spec
    uncordon: str = ""


def changes_for(cycle: CycleState, nodes: NodeSet, plugins: list[str]) -> list[SuggestedChange]:
    """Return the changes for all the rejecting plugins, or none if no change satisfies one of them."""
    by_plugin = [list(_FIXES[name](cycle, nodes)) if name in _FIXES else [] for name in plugins]
    distinct = {(change.text, change.field): change for changes in by_plugin for change in changes}
    return list(distinct.values()) if all(by_plugin) else []


def patched(value: Any, path: Path, new: Any) -> Any:
    """Return a copy of `value` that has `new` at the path. To remove an absent key with None changes nothing."""
    if not path:
        return new
    key, *rest = path
    if new is None and isinstance(key, str) and key not in mapping(value):
        return value
    if isinstance(key, int):
        return [patched(item, rest, new) if index == key else item for index, item in enumerate(mappings(value))]
    return {**mapping(value), key: patched(mapping(value).get(key), rest, new)}


def initializes_nodes(pod_info: PodInfo, taint_key: str) -> bool:
    """Return whether a node may keep its taint until this pod runs, as a cloud controller or a network operator."""
    is_system_pod = pod_info.priority >= CRITICAL_PRIORITY and pod_info.spec.get("hostNetwork") is True
    return is_system_pod and taint_key == UNINITIALIZED_TAINT


def _uncordon(cycle: CycleState, nodes: NodeSet) -> Iterator[SuggestedChange]:
    name = cycle.cluster.names[first_node(nodes)]
    yield SuggestedChange(f"uncordon {name}", "spec.unschedulable", True, False, uncordon=name)


def _tolerate(cycle: CycleState, nodes: NodeSet) -> Iterator[SuggestedChange]:
    """No pod should tolerate a broken node, and the control plane only a pod that has no other node."""
    tolerations = list(mappings(cycle.pod_info.spec.get("tolerations")))
    taints, cluster = untolerated_taints(cycle, first_node(nodes)), cycle.cluster
    may_use_control_plane = bool(cycle.selected_nodes) and not cycle.selected_nodes & ~cluster.control_plane
    for key in (taint.key for taint in taints if taint.key != CORDON_TAINT):
        if is_state_taint(key) and not initializes_nodes(cycle.pod_info, key):
            return
        if key in CONTROL_PLANE_KEYS and not may_use_control_plane:
            return
    for taint in taints:
        if taint.key == CORDON_TAINT and cycle.cluster.nodes[first_node(nodes)].unschedulable:
            yield from _uncordon(cycle, nodes)
            continue
        operator = {"operator": "Equal", "value": taint.value} if taint.value else {"operator": "Exists"}
        toleration = {"key": taint.key, **operator, "effect": taint.effect}
        tolerations = [*tolerations, toleration]
        text = f"tolerate {format_taint(taint)}"
        yield SuggestedChange(text, "tolerations", None, toleration, {("tolerations",): tolerations})


def _drop_node_selection(cycle: CycleState, nodes: NodeSet) -> Iterator[SuggestedChange]:
    """If some node matches, the pod needs what it selects, such as a GPU. Only a selection of none may be outdated."""
    if cycle.selected_nodes:
        return
    number = first_node(nodes)
    for key, value in cycle.pod_info.node_selector.items():
        if cycle.cluster.nodes[number].labels.get(key) != value and key not in PLATFORM_LABELS:
            text = f"drop the nodeSelector {key}={value}"
            yield SuggestedChange(text, f"nodeSelector[{key}]", value, None, {("nodeSelector", key): None})
    terms = cycle.pod_info.required_nodes
    labels = cycle.cluster.nodes[number].labels
    platforms = [[each for each in term.expressions if each.key in PLATFORM_LABELS] for term in terms or ()]
    can_run = not platforms or any(all(each.matches(labels) for each in term) for term in platforms)
    if terms is not None and can_run and not cycle.cluster.in_any_term(terms) >> number & 1:
        path = ("affinity", "nodeAffinity", REQUIRED)
        before = affinity_of(cycle.pod_info.spec, "nodeAffinity")[REQUIRED]
        yield SuggestedChange("drop the required node affinity", ".".join(path), before, None, {path: None})


def _lower_requests(cycle: CycleState, nodes: NodeSet) -> Iterator[SuggestedChange]:
    """Lower the requests to what is free on the node that needs the smallest relative cut."""
    best: list[Optional[SuggestedChange]] = []
    smallest_cut = 1.0
    for number in node_numbers(nodes & ~cycle.cluster.free_slots.below(1)):
        short = shortages(cycle, number)
        cut = max((1 - free / cycle.pod_info.requests[resource] for resource, free in short.items()), default=1.0)
        if cut < smallest_cut:
            changes = [lower_request(cycle, resource, free) for resource, free in short.items()]
            if all(changes):
                smallest_cut, best = cut, changes
    return filter(None, best)


def lower_request(cycle: CycleState, resource: str, free: int) -> Optional[SuggestedChange]:
    """Subtract the shortage from the largest container request, if that is large enough."""
    requests = [
        (parse_amounts(mapping(container.get("resources")).get("requests")).get(resource, 0), index)
        for index, container in enumerate(mappings(cycle.pod_info.spec.get("containers")))
    ]
    largest, index = max(requests, default=(0, 0))
    shortage = cycle.pod_info.requests[resource] - free
    target = largest - shortage
    if resource in (MEMORY, EPHEMERAL_STORAGE) and target >= MEBIBYTE:
        target -= target % MEBIBYTE
    if target <= 0:
        return None
    before, after = format_amount(resource, largest), format_amount(resource, target)
    current, lack = readable_amount(resource, largest), readable_amount(resource, shortage)
    text = f"request {after} instead of {current} {resource} ({lack} short)"
    path = ("containers", index, "resources", "requests", resource)
    return SuggestedChange(text, f"containers[{index}].resources.requests[{resource}]", before, after, {path: after})


def honor_taints(pod_info: PodInfo) -> list[SuggestedChange]:
    """Return the changes after which no hard spread counts a node whose taints keep the pod off, such as a dead one."""
    changes = []
    for index, constraint in enumerate(mappings(pod_info.spec.get("topologySpreadConstraints"))):
        before = constraint.get("nodeTaintsPolicy")
        if constraint.get("whenUnsatisfiable") == "DoNotSchedule" and before != "Honor":
            text = f"set nodeTaintsPolicy: Honor in the spread over {constraint.get('topologyKey')}"
            field = f"topologySpreadConstraints[{index}].nodeTaintsPolicy"
            path = ("topologySpreadConstraints", index, "nodeTaintsPolicy")
            changes.append(SuggestedChange(text, field, before, "Honor", {path: "Honor"}))
    return changes


def _prefer_spread(cycle: CycleState, _nodes: NodeSet) -> Iterator[SuggestedChange]:
    for index, constraint in enumerate(mappings(cycle.pod_info.spec.get("topologySpreadConstraints"))):
        if constraint.get("whenUnsatisfiable") == "DoNotSchedule":
            max_skew = int_or_default(constraint.get("maxSkew"))
            text = f"only prefer to spread over {constraint.get('topologyKey')} (maxSkew {max_skew})"
            field = f"topologySpreadConstraints[{index}].whenUnsatisfiable"
            path = ("topologySpreadConstraints", index, "whenUnsatisfiable")
            yield SuggestedChange(text, field, "DoNotSchedule", "ScheduleAnyway", {path: "ScheduleAnyway"})


def _prefer_affinity(cycle: CycleState, nodes: NodeSet) -> Iterator[SuggestedChange]:
    """Turn failing required terms into preferences. The pod cannot change the terms of existing pods."""
    reasons = {status.reason for status in inter_pod_affinity.filter_nodes(cycle, nodes).statuses}
    for reason, kind, text in (
        (inter_pod_affinity.REASON_AFFINITY, AFFINITY, "only prefer the required pod affinity"),
        (inter_pod_affinity.REASON_ANTI_AFFINITY, ANTI_AFFINITY, "only prefer the required pod anti-affinity"),
    ):
        if reason in reasons:
            terms = affinity_of(cycle.pod_info.spec, kind)[REQUIRED]
            preferred = [{"weight": 100, "podAffinityTerm": term} for term in terms]
            path = ("affinity", kind, REQUIRED)
            yield SuggestedChange(text, f"affinity.{kind}.{PREFERRED}", None, preferred, {path: None})


_FIXES: dict[str, Callable[[CycleState, NodeSet], Iterator[SuggestedChange]]] = {
    "InterPodAffinity": _prefer_affinity,
    "NodeAffinity": _drop_node_selection,
    "NodeResourcesFit": _lower_requests,
    "NodeUnschedulable": _uncordon,
    "PodTopologySpread": _prefer_spread,
    "TaintToleration": _tolerate,
}
