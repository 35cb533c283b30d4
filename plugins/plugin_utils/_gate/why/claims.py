# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a pod does not get its volumes."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from itertools import islice

from ....module_utils._kube.api.objects import Object, field_at
from ....module_utils._kube.api.selectors import selector_text
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.cluster.storage import (
    MANY_NODES,
    BindingFailure,
    Claim,
    PersistentVolume,
    Storage,
)
from ....module_utils._kube.scheduling.cluster.volume_binder import reachable_nodes
from ....module_utils._kube.scheduling.cluster.volume_controller import (
    SUPPLY_VOLUME,
    binding_failure,
    bypassed_scheduler,
    unsupported_mode,
    volume_mismatch,
)
from ....module_utils._kube.scheduling.results.replicas import POD_TEMPLATE_HASH
from ....module_utils._kube.scheduling.results.startup import waits_for_scheduler
from ....module_utils._kube.scheduling.simulation.rollout_limits import RECREATE
from .answers import PENDING, Entry
from .conditions import UNREACHABLE, node_faults
from .containers import UNREADY
from .state import ClusterState

CLAIM = "claim"
MAX_VOLUMES = 2
_START_EMPTY = "if its data is lost for good, delete the claim and the pod, and start with an empty volume"


def unusable_claim(state: ClusterState, pod: Pod) -> Entry | None:
    """Return the entry of a Pending pod if one of its claims keeps it off all nodes."""
    storage, subject = state.cluster.storage, ("Pod", pod.namespace, pod.name)
    if storage.claim_lookup_error(pod.pod_info):
        summary = f"Pending, because its claim {storage.missing_claims(pod.pod_info)[0]} does not exist"
        return Entry(PENDING, subject, summary, fix=f"create it in the namespace {pod.namespace}, or correct claimName")
    for claim in storage.claims_of(pod.pod_info):
        if entry := claim_failure(state, claim):
            return entry._replace(
                topic=PENDING,
                subject=subject,
                summary=f"Pending, because its claim {claim.name} {entry.summary.removeprefix('it ')}",
            )
    return None


def claim_failure(state: ClusterState, claim: Claim) -> Entry | None:
    """Return the entry of a claim that no pod can use. Its summary starts with "it"."""
    storage, subject = state.cluster.storage, ("PersistentVolumeClaim", claim.namespace, claim.name)
    document = state.document(*subject)
    warnings, lasting = state.warnings_of(document), _lasting_failure(state, claim)
    failure = lasting or _no_volume_yet(storage, claim, [event.reason for event in warnings])
    if failure is None:
        return None
    is_problem = bool(lasting or warnings) or not state.is_new(document)
    entry = Entry(CLAIM, subject, f"it {failure.cause}", fix=failure.fix, is_problem=is_problem)
    if not claim.bound:
        entry = state.with_events(entry, warnings or state.events_of(document))
    return entry._replace(details=[*entry.details, *islice(_other_volumes(storage, claim), MAX_VOLUMES)])


def missing_volume(state: ClusterState, document: Object) -> Entry | None:
    """Return the entry of a pod that has a node, but cannot start without the volume of a claim.

    Either `nodeName` has put it there before the claim was bound, or a pod on another node has it (Multi-Attach).
    """
    cluster, key = state.cluster, namespaced_name(document)
    if field_at(document, "status.phase") != "Pending" or key not in cluster.pods.by_name:
        return None
    pod = cluster.pods.by_name[key][0]
    claims = list(cluster.storage.claims_of(pod.pod_info))
    for claim in (each for each in claims if not each.bound):
        start, subject = f"it cannot start on {pod.node_name}, because its claim {claim.name}", ("Pod", *key)
        if (entry := claim_failure(state, claim)) and entry.is_problem:
            return entry._replace(topic=UNREADY, subject=subject, summary=start + entry.summary.removeprefix("it"))
        if waits_for_scheduler(cluster.storage, claim):
            cause, fix = bypassed_scheduler(claim, pod.node_name)
            return Entry(UNREADY, subject, f"{start} never binds: {cause}", fix=fix)
    for claim in filter(cluster.storage.attaches_to_one_node, claims):
        for other, _number in cluster.pods:
            is_user = other.namespace == pod.namespace and claim.name in other.pod_info.claim_names
            if is_user and other.node_name != pod.node_name and (entry := _waiting_for(state, pod, other, claim)):
                return entry
    return None


def shared_with_old_pod(state: ClusterState, document: Object) -> list[str]:
    """Return a line if a rollout runs a pod beside an old one on the same ReadWriteOnce volume, or nothing."""
    cluster, key = state.cluster, namespaced_name(document)
    if key not in cluster.pods.by_name:
        return []
    pod = cluster.pods.by_name[key][0]
    claims = {claim.name for claim in cluster.storage.claims_of(pod.pod_info) if not claim.access_modes & MANY_NODES}
    for other in state.running.workloads.get(state.running.workload_of(pod), ()):
        if claims.intersection(other.pod_info.claim_names) and other.ready and _is_other_revision(pod, other):
            return [f"The old pod {other.name} still uses the same volume. If it locks its data, {RECREATE.text}."]
    return []


def _is_other_revision(pod: Pod, other: Pod) -> bool:
    return pod.pod_info.labels.get(POD_TEMPLATE_HASH) != other.pod_info.labels.get(POD_TEMPLATE_HASH)


def _waiting_for(state: ClusterState, pod: Pod, holder: Pod, claim: Claim) -> Entry | None:
    """A pod that terminates on a healthy node releases its volume soon."""
    running = state.running
    summary = f"it cannot start on {pod.node_name}: {holder} on {holder.node_name} has the volume of its claim"
    entry = Entry(UNREADY, ("Pod", pod.namespace, pod.name), f"{summary} {claim.name}, which only one node can attach")
    if fault := node_faults(state, holder.node_name).get(UNREACHABLE):
        details = [f"{holder.node_name} {fault.text}"]
        return entry._replace(details=details, fix=fault.fix, broken_node=holder.node_name)
    if holder.terminating or not _has_volume(state, holder, pod):
        return None
    if running.workload_of(holder) != running.workload_of(pod):
        return entry._replace(fix="run both pods on one node, or give each its own claim")
    if not _is_other_revision(holder, pod):
        return entry._replace(fix="use a StatefulSet with volumeClaimTemplates, or a ReadWriteMany claim")
    return entry._replace(fix=f"{RECREATE.text}, so that a rollout stops the old pod first")


def _has_volume(state: ClusterState, holder: Pod, pod: Pod) -> bool:
    """Of two pods that have not started, the attach controller records an event for the one that has to wait."""
    own = state.running.evictable(holder)
    document = state.running.document("Pod", pod.namespace, pod.name)
    return not (own and own.is_starting) or bool(state.events_of(document, "FailedAttachVolume"))


def _lasting_failure(state: ClusterState, claim: Claim) -> BindingFailure | None:
    """Return what makes a claim unusable until a person acts. The cause follows the name of the claim."""
    storage = state.cluster.storage
    if claim.deleting:
        return BindingFailure("is being deleted", "let the deletion finish, and create the claim again")
    if claim.lost:
        return BindingFailure(f"has lost its volume {claim.volume}", f"restore the PersistentVolume; {_START_EMPTY}")
    if claim.bound:
        volume = storage.volumes.get(claim.volume)
        if volume and (place := _absent_node(state, volume)):
            fix = (
                "if that is a mistake, set the volume's reclaim policy to Retain, and create it and the claim again"
                f" with the right nodeAffinity; if the node was removed, add it again; {_START_EMPTY}"
            )
            return BindingFailure(f"has the volume {place}", fix)
        return None
    if volume := _released_volume(storage, claim):
        cause = f"has no volume: {volume.name} is Released, and still reserved for an earlier claim of that name"
        return BindingFailure(
            cause, f"to use its data again, remove the uid from spec.claimRef of the volume {volume.name}"
        )
    if failure := binding_failure(storage, claim):
        return failure._replace(cause=f"has no volume: {failure.cause}")
    if claim.volume or storage.provisioner(claim):
        return None
    if places := [_absent_node(state, each) for each in storage.volumes.values() if each.satisfies(claim)]:
        fix = "create the volume again with the right nodeAffinity, or add that node"
        return BindingFailure(f"matches only the volume {places[0]}", fix) if all(places) else None
    if not claim.storage_class:
        return BindingFailure("has no volume, and no storage class that would create one", SUPPLY_VOLUME)
    if claim.storage_class in storage.classes:
        return BindingFailure(f"has no volume, and StorageClass {claim.storage_class} creates none", SUPPLY_VOLUME)
    return None


def _absent_node(state: ClusterState, volume: PersistentVolume) -> str:
    """Return the name of a volume and the node that it requires, or "" if some node can use it."""
    if not volume.affinity or reachable_nodes(state.cluster, volume):
        return ""
    required = " or ".join(selector_text(term.expressions) for term in volume.affinity)
    return f"{volume.name}, whose nodeAffinity requires a node that does not exist: {required}"


def _released_volume(storage: Storage, claim: Claim) -> PersistentVolume | None:
    """Return the volume that an earlier claim of the same name has left, if no other volume will serve this one."""
    volumes = storage.volumes.values()
    if not claim.volume and (storage.provisioner(claim) or any(each.satisfies(claim) for each in volumes)):
        return None
    for volume in volumes:
        was_own = volume.claim_ref[:2] == (claim.namespace, claim.name) and not volume.is_reserved_for(claim)
        if was_own and claim.volume in ("", volume.name) and not volume_mismatch(storage, claim, volume):
            return volume
    return None


def _no_volume_yet(storage: Storage, claim: Claim, warnings: Collection[str]) -> BindingFailure | None:
    """A claim that waits for its first consumer needs no volume before the scheduler has selected a node.

    `warnings` are the reasons of its events. A provisioner that has recorded a failure runs.
    """
    if claim.bound or (waits_for_scheduler(storage, claim) and not warnings):
        return None
    if not claim.volume and (failure := unsupported_mode(storage, claim)):
        cause = f"has no volume, probably because of its spec.accessModes: by default, {failure.cause}"
        return BindingFailure(cause, f"create the claim again, and {failure.fix}")
    if provisioner := storage.provisioner(claim):
        cause = f"has no volume yet: {provisioner} (StorageClass {claim.storage_class}) has not created one"
        if "ProvisioningFailed" in warnings:
            return BindingFailure(cause, "correct what the provisioner reports in the event; its log has more")
        return BindingFailure(cause, f"check that the provisioner {provisioner} runs, and read its log")
    return BindingFailure("is not bound yet", f"check its StorageClass {claim.storage_class} and its PersistentVolume")


def _other_volumes(storage: Storage, claim: Claim) -> Iterator[str]:
    """Yield why a claim that no provisioner serves cannot have the volumes that no other claim uses."""
    if claim.volume or storage.provisioner(claim) or _released_volume(storage, claim):
        return
    used = {other.volume for other in storage.claims.values()}
    unused = [volume for volume in storage.volumes.values() if volume.name not in used]
    for volume in sorted(unused, key=lambda volume: volume.storage_class != claim.storage_class):
        if volume.claim_ref and not volume.is_reserved_for(claim):
            owner = "/".join(volume.claim_ref[:2])
            yield f"The volume {volume.name} is reserved by its claimRef for another claim, {owner}."
        elif mismatch := volume_mismatch(storage, claim, volume):
            yield f"The volume {volume.name} does not match: {mismatch.cause}. To use it, {mismatch.fix}."
