# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans that leave a pod as it is: repair or label nodes, or let a rollout stop an old pod first.

The check of a manifest and `kubectl gate why` both take them from here. None is confirmed yet: each caller tries them
in its own simulation.
"""

from __future__ import annotations

from collections.abc import Iterator

from ...._base.text import plural
from ...api.objects import HOSTNAME, Object, field_at, mapping
from ...api.workloads import PodTemplateRef
from ..cluster.node import CONTROL_PLANE_KEYS, failed_devices, is_state_taint, parse_node
from ..cluster.node_set import NodeSet, node_names, node_numbers
from ..cluster.pod import PodInfo
from ..framework import CycleState
from ..results.changes import CORDON_TAINT, PLATFORM_LABELS, initializes_nodes, patched
from ..scaling.instance_types import INSTANCE_TYPE
from ..scaling.new_nodes import NodeModels, healthy, with_all_devices
from ..scaling.node_kinds import required_labels
from ..simulation.rollout_limits import NO_DAEMON_SURGE, allow_unavailable
from .cheapest import NODE_LABEL, REPAIR, ROLLOUT, Plan

_PODS_PER_NODE = 110  # the kubelet's default
_FACTS = frozenset([HOSTNAME, INSTANCE_TYPE, *CONTROL_PLANE_KEYS, *PLATFORM_LABELS])  # A label does not change them.


def node_plans(models: NodeModels, pod_info: PodInfo) -> Iterator[Plan]:
    """Yield the changes of existing nodes that may give a pod a node. Each plan has `changed_nodes`."""
    yield from _unhealthy_nodes(models, pod_info)
    yield from _failed_devices(models, pod_info)
    yield from _missing_devices(models, pod_info)
    yield from _missing_labels(models, pod_info)


def rollout_plans(template: PodTemplateRef, missing: int = 0) -> Iterator[Plan]:
    """Yield the change of the `strategy` with which a rollout needs no room for a surge pod.

    The pods that a Deployment is already `missing` count against its maxUnavailable.
    """
    if edit := {"DaemonSet": NO_DAEMON_SURGE, "Deployment": allow_unavailable(missing + 1)}.get(template.kind):
        is_only_pod = template.kind == "Deployment" and template.replicas == 1
        outage = ", which stops the only pod during each rollout" if is_only_pod else ""
        yield Plan(ROLLOUT, edit.text + outage, (), strategy=edit.changes)


def absent_devices(cycle: CycleState) -> list[str]:
    """Return the extended resources, such as `nvidia.com/gpu`, that a pod requests and that no node offers."""
    requested = [name for name, amount in cycle.pod_info.requests.items() if amount and "/" in name]
    return [name for name in requested if not any(cycle.cluster.allocatable(name).amounts)]


def _unhealthy_nodes(models: NodeModels, pod_info: PodInfo) -> Iterator[Plan]:
    """Repair the nodes that would take the pod, but have a taint because of their condition."""
    documents, cycle, faults = models.snapshot.by_name("Node"), models.cycle(pod_info), dict[str, str]()
    for name in node_names(models.usable_nodes(pod_info), models.cluster.names):
        for taint in parse_node(documents[name]).taints:
            is_fault = is_state_taint(taint.key) and taint.key.startswith("node.") and taint.key != CORDON_TAINT
            if is_fault and not cycle.tolerates(taint) and not initializes_nodes(pod_info, taint.key):
                faults.setdefault(name, taint.key)
    if faults:
        (name, key), *others = faults.items()
        more = f" and {len(others)} more" if others else ""
        yield Plan(
            REPAIR, f"repair {name} ({key}){more}", (), changed_nodes=[healthy(documents[each]) for each in faults]
        )


def _failed_devices(models: NodeModels, pod_info: PodInfo) -> Iterator[Plan]:
    """Repair the devices that the pod requests, on the nodes that would take it."""
    nodes = _documents(models, models.usable_nodes(pod_info)) if pod_info.devices else []
    failed = [(node, name, counts) for node in nodes for name, counts in failed_devices(node).items()]
    if failed := [each for each in failed if each[1] in pod_info.devices]:
        (node, name, (allocatable, capacity)), *others = failed
        more = f", and that of {plural(len(others), 'more node')}" if others else ""
        advice = f"repair the {name} of {field_at(node, 'metadata.name')}, which offers {allocatable} of {capacity}"
        yield Plan(REPAIR, advice + more, (), changed_nodes=[with_all_devices(each[0]) for each in failed])


def _missing_devices(models: NodeModels, pod_info: PodInfo) -> Iterator[Plan]:
    """A node offers an extended resource only while a device plugin reports it. How many it has is unknown."""
    devices = {name: str(pod_info.requests[name] * _PODS_PER_NODE) for name in absent_devices(models.cycle(pod_info))}
    if not devices:
        return
    changed = []
    for node in _documents(models, models.usable_nodes(pod_info)):
        amounts = mapping(field_at(node, "status.allocatable") or field_at(node, "status.capacity"))
        changed.append(patched(node, ("status", "allocatable"), {**amounts, **devices}))
    if changed:
        advice = f"install or repair the device plugin for {' and '.join(devices)} on a node that has the device"
        yield Plan(REPAIR, advice, (), changed_nodes=changed)


def _missing_labels(models: NodeModels, pod_info: PodInfo) -> Iterator[Plan]:
    """Add the labels that the pod needs and that none of its nodes has. Each node is a topology domain of its own."""
    cluster, cycle = models.cluster, models.cycle(pod_info)
    selected = {} if cycle.selected_nodes else required_labels(pod_info)
    labels = {key: value for key, value in selected.items() if not cluster.with_labels({key: value})}
    nodes = cluster.with_labels({key: value for key, value in selected.items() if key not in labels})
    nodes = (cycle.selected_nodes or nodes) & ~cycle.untolerated_nodes
    for key in labels:
        nodes &= ~cluster.having(key)
    required = [rule.topology_key for rule in pod_info.spread if rule.hard]
    required += [term.topology_key for term in pod_info.affinity]
    keys = [key for key in dict.fromkeys(required) if nodes & ~cluster.having(key)]
    if not (nodes and (labels or keys) and _FACTS.isdisjoint(labels)):
        return
    changed = []
    for number, document in zip(node_numbers(nodes), _documents(models, nodes)):
        node = cluster.nodes[number]
        merged = {**dict.fromkeys(keys, node.name), **node.labels, **labels}
        changed.append(patched(document, ("metadata", "labels"), merged))
    names = [*(f"{key}={value}" for key, value in labels.items()), *keys]
    which = "the nodes that suit the pod" if labels else "the nodes"
    count = "not every node" if any(nodes & cluster.having(key) for key in keys) else "no node"
    yield Plan(NODE_LABEL, f"label {which} with {' and '.join(names)}, which {count} has", (), changed_nodes=changed)


def _documents(models: NodeModels, nodes: NodeSet) -> list[Object]:
    """Return Nodes as the snapshot has them, with their cordons and all their taints."""
    documents = models.snapshot.by_name("Node")
    return [documents[name] for name in node_names(nodes, models.cluster.names)]
