# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodeVolumeLimits: a CSI driver attaches a limited number of volumes to a node (plugins/nodevolumelimits/csi.go)."""

from __future__ import annotations

from collections import Counter
from typing import Optional

from ..cluster.cache import Cluster
from ..cluster.node_set import NodeSet, node_numbers
from ..cluster.pod import PodInfo
from ..cluster.storage import Storage
from ..framework import SUCCESS, CycleState, FilterPlugin, FilterResult, Status, unschedulable

REASON = "node(s) exceed max volume count"
REASON_DRIVER = "{driver} CSI driver is not installed on the node"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    """Check that the required drivers are installed, then count the volumes."""
    storage = cycle.cluster.storage
    volumes = _csi_volumes(storage, cycle.pod_info)
    if not volumes:
        return SUCCESS
    drivers = volumes.values() if cycle.gates.enabled("VolumeLimitScaling") else ()
    required = [name for name in drivers if storage.drivers.get(name, {}).get("preventPodSchedulingIfMissing") is True]
    by_reason: dict[str, NodeSet] = {}
    for number in node_numbers(nodes):
        limits = storage.limits.get(cycle.cluster.names[number], {})
        absent = [driver for driver in required if driver not in limits]
        if absent or (limits and _exceeds(cycle.cluster, number, volumes, limits)):
            reason = REASON_DRIVER.format(driver=absent[0]) if absent else REASON
            by_reason[reason] = by_reason.get(reason, 0) | 1 << number
    return unschedulable(*(Status(reason, rejected, resolvable=rejected) for reason, rejected in by_reason.items()))


def _exceeds(cluster: Cluster, number: int, volumes: dict[str, str], limits: dict[str, Optional[int]]) -> bool:
    in_use: dict[str, str] = {}
    for pod in cluster.pods.by_node[number]:
        in_use.update(_csi_volumes(cluster.storage, pod.pod_info))
    # A VolumeAttachment counts even if no pod uses its volume.
    attached = Counter({**in_use, **cluster.storage.attachments.get(cluster.names[number], {})}.values())
    new = Counter(driver for volume, driver in volumes.items() if volume not in in_use)
    return any(limit is not None and new[name] and attached[name] + new[name] > limit for name, limit in limits.items())


def _csi_volumes(storage: Storage, pod_info: PodInfo) -> dict[str, str]:
    """Return the driver of each CSI volume of a pod. In-tree volumes do not count, even if migrated to CSI."""
    drivers = {}
    for claim in storage.claims_of(pod_info):
        volume = storage.volumes.get(claim.volume) if claim.volume else None
        if volume is not None:
            driver, handle = volume.driver, volume.handle
        else:
            storage_class = storage.classes.get(claim.storage_class)
            driver = storage_class.provisioner if storage_class else ""
            handle = f"unbound {claim.namespace}/{claim.name}"
        if driver and handle and not driver.startswith("kubernetes.io/"):
            drivers[f"{driver}/{handle}"] = driver
    return drivers


FILTER = FilterPlugin("NodeVolumeLimits", filter_nodes)
