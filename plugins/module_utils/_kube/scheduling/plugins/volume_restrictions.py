# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""VolumeRestrictions: in-tree disks with a single writer, and ReadWriteOncePod claims (plugins/volumerestrictions)."""

from __future__ import annotations

from ..cluster.node_set import NodeSet, node_numbers
from ..framework import SUCCESS, CycleState, FilterPlugin, FilterResult, PreFilterResult, Status, unschedulable

REASON_DISK = "node(s) had no available disk"
REASON_IN_USE = (
    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"
)


def pre_filter(cycle: CycleState) -> PreFilterResult:
    return PreFilterResult(cycle.cluster.storage.claim_lookup_error(cycle.pod_info))


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    if not cycle.pod_info.volumes:
        return SUCCESS
    disks = [volume.disk for volume in cycle.pod_info.volumes if volume.disk]
    conflicts = 0
    if disks:
        for number in node_numbers(nodes):
            mounted = (volume.disk for pod in cycle.cluster.pods.by_node[number] for volume in pod.pod_info.volumes)
            if any(other and disk.conflicts(other) for other in mounted for disk in disks):
                conflicts |= 1 << number
    in_use = nodes & ~conflicts if _is_exclusive_claim_in_use(cycle) else 0
    return unschedulable(Status(REASON_DISK, conflicts, conflicts), Status(REASON_IN_USE, in_use, in_use))


def _is_exclusive_claim_in_use(cycle: CycleState) -> bool:
    claims = cycle.cluster.storage.claims_of(cycle.pod_info)
    names = {claim.name for claim in claims if "ReadWriteOncePod" in claim.access_modes}
    # Upstream's RemovePod subtracts every victim with a claim of that name, in any namespace.
    released = [(pod.namespace, name) for pod in cycle.victims for name in pod.pod_info.claim_names if name in names]
    keys = [(cycle.pod_info.namespace, name) for name in names]
    return sum(cycle.cluster.claim_users[key] > 0 or key in released for key in keys) > len(released)


FILTER = FilterPlugin("VolumeRestrictions", filter_nodes, pre_filter)
