# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a pod does not start on a node that passes the scheduler's filters."""

from __future__ import annotations

from collections.abc import Iterator

from ...kubelet.admission import EVICTED, Rejection
from ..cluster.drivers import known_driver
from ..cluster.node_set import NodeSet, union
from ..cluster.storage import Claim, Storage
from ..cluster.volume_binder import reachable_nodes
from ..cluster.volume_controller import driver_failure
from ..filtering import FitResult
from ..framework import CycleState, Status

KUBELET = "Kubelet"  # in place of the name of a filter plugin


def check_startup(cycle: CycleState, fit: FitResult) -> FitResult:
    """Reject the feasible nodes if the pod starts on none. Otherwise keep all: the scheduler may pick any of them."""
    rejections = cycle.cached(kubelet_rejections).items()
    statuses = [Status(str(each), nodes) for each, nodes in rejections if each.reason != EVICTED]  # Pressure passes.
    if cycle.profile.is_kubelet:
        statuses += _mount_failures(cycle)
    nodes, storage = fit.feasible | fit.unknown, cycle.cluster.storage
    statuses += _missing_drivers(cycle)
    for claim in storage.delayed_claims(cycle.pod_info):
        if failure := driver_failure(storage, claim):
            statuses.append(Status(f"claim {claim.name} never binds: {failure.cause}", nodes))
    if not statuses or nodes & ~union(status.nodes for status in statuses):
        return fit
    failures = [(KUBELET, Status(status.reason, status.nodes & nodes)) for status in statuses if status.nodes & nodes]
    return fit._replace(feasible=0, unknown=0, missing=(), failures=[*fit.failures, *failures])


def kubelet_rejections(cycle: CycleState) -> dict[Rejection, NodeSet]:
    """Return the nodes whose kubelets reject the pod, by reason."""
    rejections: dict[Rejection, NodeSet] = {}
    for kubelet, nodes in cycle.cluster.kubelets.items():
        if rejection := kubelet.rejection(cycle.pod_info.spec, cycle.pod_info.labels, cycle.gates):
            rejections[rejection] = rejections.get(rejection, 0) | nodes
    return rejections


def waits_for_scheduler(storage: Storage, claim: Claim) -> bool:
    """Return whether a claim binds only after the scheduler has selected a node for a pod that uses it."""
    return storage.is_delayed(claim) and claim.selected_node is None


def _missing_drivers(cycle: CycleState) -> Iterator[Status]:
    """Find the nodes without a well-known CSI driver that other nodes have. By default, the scheduler ignores that."""
    cluster, storage = cycle.cluster, cycle.cluster.storage
    for claim in storage.claims_of(cycle.pod_info):
        volume = storage.volumes.get(claim.volume)
        name = volume.driver if volume else storage.provisioner(claim)
        if known_driver(name) and (lacking := cluster.lacking_drivers.get(name)):
            yield Status(f"the CSI driver {name} of claim {claim.name} does not run on the node", lacking)


def _mount_failures(cycle: CycleState) -> list[Status]:
    """Check the claims of a pod that bypasses the scheduler (pkg/kubelet/volumemanager, 1.28 - 1.38)."""
    cluster, storage = cycle.cluster, cycle.cluster.storage
    causes = {storage.claim_lookup_error(cycle.pod_info): cluster.all_nodes}
    for claim in storage.claims_of(cycle.pod_info):
        if claim.failure or waits_for_scheduler(storage, claim):
            causes[f"PVC {claim.namespace}/{claim.name} is not bound"] = cluster.all_nodes
        elif volume := storage.volumes.get(claim.volume):
            unreachable = cluster.all_nodes & ~reachable_nodes(cluster, volume)
            causes[f'MountVolume.NodeAffinity check failed for volume "{volume.name}"'] = unreachable
    return [Status(f"FailedMount: {cause}", nodes) for cause, nodes in causes.items() if cause]
