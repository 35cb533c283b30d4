# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is wrong with a node, in its own words, and how to repair it."""

from __future__ import annotations

from typing import NamedTuple

from ....module_utils._kube.api.objects import mapping, text
from ....module_utils._kube.api.snapshot_fields import abnormal_conditions
from ....module_utils._kube.kubelet.statuses import with_message
from ....module_utils._kube.scheduling.results.changes import UNINITIALIZED_TAINT
from .state import ClusterState

UNREACHABLE, NOT_READY = "node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready"
DISK_PRESSURE, MEMORY_PRESSURE = "node.kubernetes.io/disk-pressure", "node.kubernetes.io/memory-pressure"
_NO_NETWORK = "NetworkPluginNotReady"  # The kubelet has one reason for all causes, and this word in its message.
_REPAIR_NETWORK = "install a pod network (a CNI plugin), or repair its pod on that node"


class NodeFault(NamedTuple):
    """A state in which a node takes no pods. `text` follows the name of the node."""

    condition: tuple[str, str] | None  # type and status
    text: str
    fix: str


FAULTS = {  # by the key of the taint, the gravest first
    UNREACHABLE: NodeFault(
        ("Ready", "Unknown"),
        "does not respond",
        "start the host or its kubelet, and check its connection to the API. Only if the host is off, free its pods and"
        " volumes with the taint node.kubernetes.io/out-of-service:NoExecute",
    ),
    NOT_READY: NodeFault(
        ("Ready", "False"), "is not ready", "read the logs of the kubelet and the container runtime on that node"
    ),
    "node.kubernetes.io/out-of-service": NodeFault(
        None, "is marked as out of service", "remove the taint node.kubernetes.io/out-of-service once it is repaired"
    ),
    UNINITIALIZED_TAINT: NodeFault(None, "is not initialized", "install or repair the cloud controller manager"),
    "node.kubernetes.io/network-unavailable": NodeFault(
        ("NetworkUnavailable", "True"), "has no network", _REPAIR_NETWORK
    ),
    DISK_PRESSURE: NodeFault(
        ("DiskPressure", "True"), "has DiskPressure", "free space on the disk of that node, or enlarge it"
    ),
    MEMORY_PRESSURE: NodeFault(
        ("MemoryPressure", "True"), "has MemoryPressure", "find what uses more memory there than it requests"
    ),
    "node.kubernetes.io/pid-pressure": NodeFault(
        ("PIDPressure", "True"), "has PIDPressure", "find the pod that starts too many processes there"
    ),
}


def node_faults(state: ClusterState, name: str) -> dict[str, NodeFault]:
    """Return the `FAULTS` that the taints or the conditions of a node show, each with the message of its condition."""
    if name not in state.cluster.number:
        return {}
    taints = {taint.key for taint in state.cluster.nodes[state.cluster.number[name]].taints}
    conditions = abnormal_conditions(mapping(state.running.document("Node", "", name).get("status")))
    recorded = {(text(each.get("type")), str(each.get("status"))): each for each in conditions}
    faults = {}
    for key, fault in FAULTS.items():
        if key in taints or fault.condition in recorded:
            condition = recorded.get(fault.condition, {}) if fault.condition else {}
            message = text(condition.get("message") or condition.get("reason"))
            fix = _REPAIR_NETWORK if _NO_NETWORK in message else fault.fix
            faults[key] = fault._replace(text=with_message(fault.text, message), fix=fix)
    return faults


def other_conditions(state: ClusterState, name: str) -> list[str]:
    """Return a line for each true condition that Kubernetes does not know, such as those of node-problem-detector."""
    known = {fault.condition[0] for fault in FAULTS.values() if fault.condition}
    conditions = abnormal_conditions(mapping(state.running.document("Node", "", name).get("status")))
    others = [condition for condition in conditions if text(condition.get("type")) not in known]
    return [with_message(f"Condition {each.get('type')}", each.get("message") or each.get("reason")) for each in others]
