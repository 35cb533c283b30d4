# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is wrong with a node, how far it is from evicting pods, and the order in which they would go."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ....module_utils._base.errors import Problem
from ....module_utils._base.text import plural
from ....module_utils._kube.api.objects import Object, field_at, mapping, mappings, string_map, text
from ....module_utils._kube.api.snapshot_fields import MOVE_ANNOTATION
from ....module_utils._kube.kubelet.eviction import (
    SIGNAL_RESOURCES,
    DiskLayout,
    RunningPod,
    eviction_order,
    pod_priority,
    resource_request,
)
from ....module_utils._kube.kubelet.statuses import in_mebibytes
from ....module_utils._kube.kubelet.thresholds import MEMORY_AVAILABLE, observation_from_summary, parse_threshold
from ....module_utils._kube.kubelet.usage import Usage, usage_from_summary
from ....module_utils._kube.resources.qos import qos_class
from ....module_utils._kube.resources.resource_names import EPHEMERAL_STORAGE, MEMORY
from ....module_utils._kube.scheduling.cluster.node import failed_devices, parse_amounts
from .answers import Entry
from .conditions import DISK_PRESSURE, MEMORY_PRESSURE, node_faults, other_conditions
from .containers import TERMINATING
from .pods import by_workload, largest_disk_consumer, pod_problems, with_affected
from .state import ClusterState
from .workloads import drain_obstacles

DEFAULT_THRESHOLD = 100 << 20  # memory.available (pkg/kubelet/eviction/defaults_linux.go)
NEAR_PERCENT = 5
MAX_RANKED = 15


class Headroom(NamedTuple):
    """The bytes that may still be used before the kubelet evicts a pod, and the figures behind that."""

    amount: int
    reason: str


def node_problems(state: ClusterState, name: str, kubelet: Object) -> Iterator[Entry]:
    """Yield what is wrong with a node. `kubelet` has its stats, or is empty."""
    subject, number = ("Node", "", name), state.cluster.number[name]
    node = state.cluster.nodes[number]
    if faults := node_faults(state, name):
        gravest, *others = faults.values()
        details = [f"It also {fault.text}" for fault in others]
        details += largest_disk_consumer(state, name) if DISK_PRESSURE in faults else []
        yield Entry("node", subject, f"it {gravest.text}", details, gravest.fix)
    elif (room := headroom(state, name, kubelet)) and room.amount * 100 < NEAR_PERCENT * node.allocatable.get(
        MEMORY, 0
    ):
        summary = f"only {in_mebibytes(max(room.amount, 0))} of memory from an eviction: {room.reason}"
        yield Entry("near-eviction", subject, summary)
    devices = {} if faults else failed_devices(state.running.document("Node", "", name))
    for device, (allocatable, capacity) in devices.items():
        summary = f"it offers only {allocatable} of its {capacity} {device}, because the others are unhealthy"
        yield Entry(
            "node", subject, summary, fix="read the log of the device plugin on this node, and check the devices"
        )
    if node.unschedulable and not state.has_open_node:
        fix = "uncordon the nodes whose maintenance is over"
        yield Entry("node", subject, "it is cordoned, and no other worker takes new pods", fix=fix)
    annotations = mapping(field_at(state.running.document("Node", "", name), "metadata.annotations"))
    if node.unschedulable and MOVE_ANNOTATION in annotations:
        fix = "if no run is active, run it again, which lifts the cordon"
        yield Entry("cordon", subject, "the playbook rebalance has cordoned it for a move", fix=fix)


def explain_node(state: ClusterState, name: str, verbose: bool) -> list[Entry]:
    """Return the problems of a node and of its drain. If memory is short, or with `verbose`, add its next evictions."""
    faults = node_faults(state, name)
    shows_evictions = verbose or faults.keys() <= {MEMORY_PRESSURE}
    kubelet = state.read_kubelet(name) if shows_evictions else {}
    pods = list(pod_problems(state, state.pods_on(name)))
    entries = list(node_problems(state, name, kubelet))
    if faults:
        entries[0] = with_affected(entries[0], pods)
    if state.cluster.nodes[state.cluster.number[name]].unschedulable:  # A drain starts with that.
        entries += drain_obstacles(state, name)
        entries += by_workload(pod for pod in pods if pod.entry.topic == TERMINATING and not pod.entry.broken_node)
        if state.has_open_node:
            entries.append(Entry("cordon", ("Node", "", name), "it is cordoned", is_problem=False))
    is_short = bool(faults) or any(entry.topic == "near-eviction" for entry in entries)
    if shows_evictions and (verbose or is_short):
        entries += _evictions(state, name, kubelet)
    elif not entries:
        pods_there = plural(len(state.cluster.pods.by_node[state.cluster.number[name]]), "pod")
        room = headroom(state, name, kubelet)
        distance = f", and evicts one after {in_mebibytes(room.amount)} more memory is used" if room else ""
        summary, more = f"it is ready, has {pods_there}{distance}", "the order in which it would evict its pods"
        entries.append(Entry("ready", ("Node", "", name), summary, is_problem=False, more=more))
    first = entries[0]._replace(details=[*entries[0].details, *other_conditions(state, name)])
    return [state.with_events(first, state.warnings_of(state.running.document("Node", "", name))), *entries[1:]]


def _evictions(state: ClusterState, name: str, kubelet: Object) -> list[Entry]:
    """Return the distance of a node from each threshold, and the order of its pods."""
    subject, entries = ("Node", "", name), []
    if room := headroom(state, name, kubelet):
        summary = f"its kubelet evicts a pod after {in_mebibytes(max(room.amount, 0))} more memory is used"
        entries.append(Entry("headroom", subject, summary, [room.reason, *_signals(kubelet)], is_problem=False))
    else:
        summary = "its distance from an eviction is unknown without the metrics API or nodes/proxy"
        entries.append(Entry("headroom", subject, summary, is_problem=False))
    ranked, exempt = ranked_pods(state, name, kubelet)
    details = [f"{rank}. {pod.namespace}/{pod.name}: {why}" for rank, (pod, why) in enumerate(ranked[:MAX_RANKED], 1)]
    details += [f"and {len(ranked) - MAX_RANKED} more"] if ranked[MAX_RANKED:] else []
    details += [f"It never evicts its {plural(exempt, 'static or critical pod')}."] if exempt else []
    summary = "Under memory pressure, its pods go in this order:" if ranked else "It has no pod that it may evict."
    if ranked and not has_usage(ranked):
        summary = "Under memory pressure, pods above their request go first, and then the lowest priority:"
        details = [line.partition(". ")[2] if line[0].isdigit() else line for line in details]
    return [*entries, Entry("eviction-order", subject, summary, details, is_problem=False)]


def headroom(state: ClusterState, name: str, kubelet: Object) -> Headroom | None:
    """Return the nearer of two limits: the node's free memory, and the allocatable memory of all pods together."""
    number, candidates = state.cluster.number[name], []
    observed = observation_from_summary(kubelet.get("summary"), MEMORY_AVAILABLE)
    setting = string_map(kubelet.get("evictionHard")).get(MEMORY_AVAILABLE, "0")
    used, capacity = state.memory_of_node(name), memory_capacity(state, name)
    if observed and (threshold := parse_threshold(setting, observed, [])):
        free, limit = threshold.available.value(), threshold.quantity.value()
        candidates.append(Headroom(free - limit, f"{in_mebibytes(free)} available, threshold {in_mebibytes(limit)}"))
    elif used is not None:
        reason = f"{in_mebibytes(used)} of {in_mebibytes(capacity)} used, assuming the default threshold of 100Mi"
        candidates.append(Headroom(capacity - used - DEFAULT_THRESHOLD, reason))
    usages = [pod.usage.memory for pod in _running_pods(state, name, kubelet) if pod.usage]
    if usages:
        allocatable = state.cluster.nodes[number].allocatable.get(MEMORY, 0)
        reason = f"its pods use {in_mebibytes(sum(usages))} of {in_mebibytes(allocatable)} allocatable"
        candidates.append(Headroom(allocatable - sum(usages), reason))
    return min(candidates, default=None)


def ranked_pods(state: ClusterState, name: str, kubelet: Object) -> tuple[list[tuple[RunningPod, str]], int]:
    """Return the pods in the order of their eviction with the reason, and the number of pods that are exempt."""
    pods, ranked = list(_running_pods(state, name, kubelet)), []
    for pod, _key, _reason in eviction_order(pods, MEMORY_AVAILABLE, DiskLayout(), state.gates):
        request = resource_request(pod.spec, MEMORY, state.gates)
        requests = f"requests {in_mebibytes(request) if request else 'no memory'}"
        facts = f"{requests}, usage unknown"
        if pod.usage:
            excess = pod.usage.memory - request
            facts = f"uses {in_mebibytes(pod.usage.memory)}, {requests}"
            facts += f", {in_mebibytes(excess)} over" if excess > 0 and request else ""
        ranked.append((pod, f"{facts}, priority {pod_priority(pod.spec)}, {qos_class(pod.spec, state.gates)}"))
    return ranked, len(pods) - len(ranked)


def has_usage(ranked: list[tuple[RunningPod, str]]) -> bool:
    """Return whether an order is known. The kubelet itself ranks a single pod without stats first."""
    return any(pod.usage for pod, _reason in ranked)


def memory_capacity(state: ClusterState, name: str) -> int:
    """Return the memory of a node in bytes, or its allocatable memory if the capacity is unknown."""
    capacity = parse_amounts(field_at(state.running.document("Node", "", name), "status.capacity"))
    return capacity.get(MEMORY) or state.cluster.nodes[state.cluster.number[name]].allocatable.get(MEMORY, 0)


def _running_pods(state: ClusterState, name: str, kubelet: Object) -> Iterator[RunningPod]:
    stats = {
        (text(field_at(entry, "podRef.namespace")), text(field_at(entry, "podRef.name"))): entry
        for entry in mappings(field_at(kubelet, "summary.pods"))
    }
    for pod in sorted(state.cluster.pods.by_node[state.cluster.number[name]], key=str):
        key, spec = (pod.namespace, pod.name), pod.pod_info.spec
        memory = state.memory_of_pod(*key)
        usage = usage_from_summary(stats[key], spec) if key in stats else None if memory is None else Usage(memory)
        yield RunningPod(*key, spec, mapping(state.running.document("Pod", *key).get("metadata")), usage)


def _signals(kubelet: Object) -> Iterator[str]:
    """Yield the distance from the thresholds for disks and processes."""
    problems: list[Problem] = []
    for signal, setting in sorted(string_map(kubelet.get("evictionHard")).items()):
        resource = SIGNAL_RESOURCES.get(signal, MEMORY)
        observed = observation_from_summary(kubelet.get("summary"), signal)
        if resource != MEMORY and (threshold := parse_threshold(setting, observed, problems)):
            shown = in_mebibytes if resource == EPHEMERAL_STORAGE else str
            yield f"{signal}: {shown(threshold.available.value())}, threshold {shown(threshold.quantity.value())}"
