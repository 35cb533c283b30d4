# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""VolumeZone: the zone and region labels of bound volumes must match the node (plugins/volumezone)."""

from __future__ import annotations

from ..cluster.cache import Cluster
from ..cluster.node_set import NodeSet, union
from ..cluster.storage import Claim, Storage
from ..framework import (
    ALL_NODES,
    SUCCESS,
    CycleState,
    FilterPlugin,
    FilterResult,
    PreFilterResult,
    Status,
    unschedulable,
)

REASON = "node(s) had no available volume zone"
GA_LABELS = {
    "failure-domain.beta.kubernetes.io/zone": "topology.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region": "topology.kubernetes.io/region",
}
LABELS = (*GA_LABELS, *GA_LABELS.values())


def pre_filter(cycle: CycleState) -> PreFilterResult:
    """Reject the pod if a claim has neither a volume nor a WaitForFirstConsumer class (getPVbyPod)."""
    storage = cycle.cluster.storage
    for name in cycle.pod_info.claim_names:
        claim = storage.claims.get((cycle.pod_info.namespace, name))
        if claim is None:
            return PreFilterResult(storage.claim_lookup_error(cycle.pod_info))
        error = "" if claim.future else _volume_error(storage, claim)
        if error:
            return PreFilterResult(error)
    return ALL_NODES


def _volume_error(storage: Storage, claim: Claim) -> str:
    if claim.volume:
        is_absent = claim.volume not in storage.volumes and storage.snapshot.is_complete("PersistentVolume")
        return f'persistentvolume "{claim.volume}" not found' if is_absent else ""
    if not claim.storage_class:
        return "PersistentVolumeClaim had no pv name and storageClass name"
    if claim.storage_class not in storage.classes:
        is_absent = storage.snapshot.is_complete("StorageClass")
        return f'storageclass.storage.k8s.io "{claim.storage_class}" not found' if is_absent else ""
    return "" if storage.classes[claim.storage_class].waits_for_consumer else "PersistentVolume had no name"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    """Reject the nodes in other zones. A node without any of the labels accepts every volume."""
    cluster, rejected = cycle.cluster, 0
    for claim in cluster.storage.claims_of(cycle.pod_info):
        volume = cluster.storage.volumes.get(claim.volume) if claim.volume else None
        if not volume:
            continue
        for label, value in volume.labels.items():
            if label in LABELS:
                rejected |= nodes & ~_matching_nodes(cluster, label, value)
    return unschedulable(Status(REASON, rejected & union(map(cluster.having, LABELS)))) if rejected else SUCCESS


def _matching_nodes(cluster: Cluster, label: str, value: str) -> NodeSet:
    """Return the nodes in one of the zones. The GA label counts on nodes without the beta label."""
    zones = [zone.strip() for zone in value.split("__")]
    if "" in zones:  # LabelZonesToSet fails, and upstream ignores the label
        return cluster.all_nodes
    by_ga_label = cluster.with_values(GA_LABELS.get(label, label), zones)
    return cluster.with_values(label, zones) | (by_ga_label & ~cluster.having(label))


FILTER = FilterPlugin("VolumeZone", filter_nodes, pre_filter)
