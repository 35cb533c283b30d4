# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster snapshot on which a plan rehearses its drains."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from .._kube.api.snapshot_fields import prune_object, snapshot_header
from .availability import recorded_pods, workload_key
from .drain import Object, has_managed_cordon

RESOURCES = {
    "CSIDriver": "csidrivers.storage.k8s.io",
    "CSINode": "csinodes.storage.k8s.io",
    "CSIStorageCapacity": "csistoragecapacities.storage.k8s.io",
    "Deployment": "deployments.apps",
    "Job": "jobs.batch",
    "Namespace": "namespaces",
    "Node": "nodes",
    "PersistentVolume": "persistentvolumes",
    "PersistentVolumeClaim": "persistentvolumeclaims",
    "Pod": "pods",
    "PodDisruptionBudget": "poddisruptionbudgets.policy",
    "ReplicaSet": "replicasets.apps",
    "ReplicationController": "replicationcontrollers",
    "Service": "services",
    "StatefulSet": "statefulsets.apps",
    "StorageClass": "storageclasses.storage.k8s.io",
    "VolumeAttachment": "volumeattachments.storage.k8s.io",
}
"""The kinds that decide where a replacement runs, with their names for kubectl. 1.33 lacks those of devices."""
_CONDITION_TAINTS = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
_CORDON_TAINT = "node.kubernetes.io/unschedulable"


def drain_snapshot(objects: Sequence[Object], version: str = "") -> list[dict[str, Any]]:
    """Return a snapshot of the complete lists of `RESOURCES`, without the traces of an interrupted run.

    `version` is that of the API server.
    A run that resumes brings its cordoned node back, and waits for the workloads that it has evicted.
    """
    recovering = {key for item in objects if item["kind"] == "Node" for key in recorded_pods(item)}
    snapshot = [snapshot_header(list(RESOURCES), version)]
    for item in (each for each in objects if each["kind"] in RESOURCES):
        pruned = prune_object(item)
        if item["kind"] == "Node" and has_managed_cordon(item):
            taints = item["spec"].get("taints", [])
            kept = [taint for taint in taints if taint["key"] not in (*_CONDITION_TAINTS, _CORDON_TAINT)]
            pruned["spec"] = {**item["spec"], "unschedulable": False, "taints": kept}
        elif item["kind"] == "Pod" and recovering and workload_key(item) in recovering:
            is_active = pruned["status"].get("phase") in ("Pending", "Running")
            pruned["status"] = {"phase": "Running"} if is_active else pruned["status"]
        snapshot.append(pruned)
    return snapshot
