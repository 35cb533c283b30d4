# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""VolumeBinding: the node must reach the bound volumes, and unbound claims must get one (plugins/volumebinding)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from math import floor

from ..cluster.node_set import NodeSet, node_numbers, node_set
from ..cluster.storage import Claim, Storage
from ..cluster.volume_binder import PodVolumes, VolumeBinder, allowed_nodes, reachable_nodes
from ..framework import (
    ALL_NODES,
    SUCCESS,
    CycleState,
    FilterPlugin,
    FilterResult,
    PluginScores,
    PreFilterResult,
    ScorePlugin,
    Status,
    unschedulable,
    utilization_score,
)

REASON_AFFINITY = "node(s) didn't match PersistentVolume's node affinity"
REASON_AFFINITY_1_32 = "node(s) had volume node affinity conflict"
REASON_BIND = "node(s) didn't find available persistent volumes to bind"
REASON_SPACE = "node(s) did not have enough free storage"
REASON_IMMEDIATE = "pod has unbound immediate PersistentVolumeClaims"
REASON_LOST = 'persistentvolumeclaim "{name}" bound to non-existent persistentvolume "{volume}"'
REASON_DELETED = 'persistentvolumeclaim "{name}" is being deleted'


def pre_filter(cycle: CycleState) -> PreFilterResult:
    """Reject the pod if a claim is unusable, or should already be bound."""
    storage = cycle.cluster.storage
    error = storage.claim_lookup_error(cycle.pod_info)
    if error:
        return PreFilterResult(error)
    claims = storage.claims_of(cycle.pod_info)
    for claim in claims:
        if claim.lost:
            return PreFilterResult(REASON_LOST.format(name=claim.name, volume=claim.volume))
        if claim.deleting:
            return PreFilterResult(REASON_DELETED.format(name=claim.name))
    if any(_is_immediate(storage, claim) for claim in claims if not claim.bound):
        return PreFilterResult(REASON_IMMEDIATE)
    return ALL_NODES


def _is_immediate(storage: Storage, claim: Claim) -> bool:
    """Return whether the claim must be bound before scheduling. A future claim binds in time, if it can."""
    if claim.failure:
        return True
    if not claim.volume and claim.storage_class and claim.storage_class not in storage.classes:
        return storage.snapshot.is_complete("StorageClass")
    return not claim.future and not (claim.storage_class and storage.is_delayed(claim))


def _is_provisioned_first(storage: Storage, claim: Claim) -> bool:
    """Return whether a new claim gets its volume before the pod is scheduled, assuming that the driver succeeds."""
    return claim.future and not claim.volume and bool(storage.provisioner(claim)) and not storage.is_delayed(claim)


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    cluster, pod_info = cycle.cluster, cycle.pod_info
    if not pod_info.claim_names:
        return SUCCESS
    unreachable = 0
    for claim in cluster.storage.claims_of(pod_info):
        if (claim.bound or claim.future) and claim.volume in cluster.storage.volumes:
            unreachable |= nodes & ~reachable_nodes(cluster, cluster.storage.volumes[claim.volume])
        elif _is_provisioned_first(cluster.storage, claim):
            unreachable |= nodes & ~allowed_nodes(cluster, claim)
    binder = VolumeBinder(cluster, pod_info, nodes)
    reason = REASON_AFFINITY if cycle.gates.has("volume affinity failures name the volume") else REASON_AFFINITY_1_32
    result = unschedulable(
        Status(reason, unreachable), Status(REASON_BIND, binder.no_volume), Status(REASON_SPACE, binder.no_space)
    )
    missing = list(_missing_objects(cycle))
    return result._replace(unknown=nodes & ~result.rejected, missing=missing) if missing else result


def _missing_objects(cycle: CycleState) -> Iterator[str]:
    storage, namespace = cycle.cluster.storage, cycle.pod_info.namespace
    for name in storage.missing_claims(cycle.pod_info):
        yield f"PersistentVolumeClaim {namespace}/{name}"
    for claim in storage.claims_of(cycle.pod_info):
        if claim.bound or claim.volume:
            if claim.volume not in storage.volumes:
                yield f"PersistentVolume {claim.volume}"
        elif claim.storage_class and claim.storage_class not in storage.classes:
            yield f"StorageClass {claim.storage_class}"
        elif not (storage.is_delayed(claim) or _is_provisioned_first(storage, claim)):
            yield f"the PersistentVolume of PersistentVolumeClaim {namespace}/{claim.name}"


def score(cycle: CycleState, numbers: Sequence[int]) -> PluginScores:
    """Score the utilization of the storage. By default, the emptiest wins."""
    if not cycle.gates.enabled("StorageCapacityScoring"):
        return None
    if not cycle.cluster.storage.delayed_claims(cycle.pod_info):
        return 0
    groups = VolumeBinder(cycle.cluster, cycle.pod_info, node_set(numbers)).groups
    scores = {number: _score_node(cycle, group, number) for group in groups for number in node_numbers(group.nodes)}
    return [scores.get(number, 0) for number in numbers]


def _score_node(cycle: CycleState, volumes: PodVolumes, number: int) -> int:
    """Return the mean over the storage classes. Dynamic provisions count only without static bindings."""
    storage = cycle.cluster.storage
    requested: dict[str, int] = {}
    capacity: dict[str, int] = {}
    for claim, volume in volumes.bindings:
        requested[volume.storage_class] = requested.get(volume.storage_class, 0) + (claim.request or 0)
        capacity[volume.storage_class] = capacity.get(volume.storage_class, 0) + volume.capacity
    if not volumes.bindings:
        for claim in volumes.provisions:
            if not storage.tracks_capacity(claim.storage_class):
                continue
            for entry in storage.capacities:
                if entry.fits(claim) and cycle.cluster.matching(entry.topology) >> number & 1:
                    requested[claim.storage_class] = requested.get(claim.storage_class, 0) + (claim.request or 0)
                    capacity[claim.storage_class] = entry.capacity
                    break
    scores = [utilization_score(cycle.profile.storage_shape, requested[name], capacity[name]) for name in requested]
    return floor(sum(scores) / len(scores) + 0.5) if scores else 0


FILTER = FilterPlugin("VolumeBinding", filter_nodes, pre_filter)
SCORE = ScorePlugin("VolumeBinding", 1, score)
