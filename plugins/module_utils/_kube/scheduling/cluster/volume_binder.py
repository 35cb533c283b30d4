# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Match the WaitForFirstConsumer claims of a pod with volumes (volumebinding/binder.go FindPodVolumes).

The smallest claim chooses first and gets the smallest matching volume. The remaining claims are provisioned.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ...api.objects import NodeTerm
from ...api.selectors import Requirement
from .cache import Cluster
from .node_set import NodeSet, group_nodes, node_numbers, node_set, union
from .pod import PodInfo
from .storage import MANY_NODES, NO_PROVISIONER, Claim, PersistentVolume, parse_volume

Candidates = Mapping[Claim, list[PersistentVolume]]


class PodVolumes(NamedTuple):
    """The static bindings and dynamic provisions that a pod gets on a group of nodes."""

    nodes: NodeSet
    bindings: list[tuple[Claim, PersistentVolume]]
    provisions: list[Claim]


class VolumeBinder:
    """Divides nodes into `groups` on which every claim is satisfied, `no_volume` and `no_space`."""

    def __init__(self, cluster: Cluster, pod_info: PodInfo, nodes: NodeSet) -> None:
        self._cluster = cluster
        self.groups: list[PodVolumes] = []
        self.no_space: NodeSet = 0
        claims = cluster.storage.delayed_claims(pod_info)
        pinned = [claim for claim in claims if claim.selected_node is not None]
        self.no_volume = union(nodes & ~cluster.with_names([claim.selected_node or ""]) for claim in pinned)
        unpinned = sorted((claim for claim in claims if claim not in pinned), key=lambda claim: claim.request or 0)
        candidates = {claim: self._candidates(claim) for claim in unpinned}
        for group, reachable in self._node_groups(candidates, nodes & ~self.no_volume):
            bindings, unmatched = _match(unpinned, candidates, reachable)
            self._provision(PodVolumes(group, bindings, [*pinned, *unmatched]))

    def _candidates(self, claim: Claim) -> list[PersistentVolume]:
        volumes = (volume for volume in self._cluster.storage.volumes.values() if volume.satisfies(claim))
        return sorted(volumes, key=lambda volume: volume.capacity)

    def _node_groups(self, candidates: Candidates, nodes: NodeSet) -> Iterator[tuple[NodeSet, set[str]]]:
        """Yield each group of nodes that reach the same volumes, with the names of these volumes."""
        shared: set[str] = set()
        local: dict[int, list[str]] = {}
        for name, volume in {volume.name: volume for volumes in candidates.values() for volume in volumes}.items():
            reachable = nodes & reachable_nodes(self._cluster, volume)
            if reachable == nodes:
                shared.add(name)
            else:
                for number in node_numbers(reachable):
                    local.setdefault(number, []).append(name)
        yield nodes & ~node_set(local), shared
        for names, group in group_nodes((number, tuple(names)) for number, names in local.items()).items():
            yield group, shared.union(names)

    def _provision(self, volumes: PodVolumes) -> None:
        """Check the provisioner, topology and capacity of each claim (checkVolumeProvisions)."""
        nodes = volumes.nodes
        for claim in volumes.provisions:
            allowed = nodes & allowed_nodes(self._cluster, claim)
            self.no_volume |= nodes & ~allowed
            nodes = allowed & self._nodes_with_capacity(claim)
            self.no_space |= allowed & ~nodes
        if nodes:
            self.groups.append(volumes._replace(nodes=nodes))

    def _nodes_with_capacity(self, claim: Claim) -> NodeSet:
        cluster = self._cluster
        if claim.request is None or not cluster.storage.tracks_capacity(claim.storage_class):
            return cluster.all_nodes
        return union(cluster.matching(entry.topology) for entry in cluster.storage.capacities if entry.fits(claim))


def assume_volumes(cluster: Cluster, pod_info: PodInfo, number: int) -> None:
    """Bind the claims of a pod on a node, or mark them for provisioning there (AssumePodVolumes)."""
    storage = cluster.storage
    for group in VolumeBinder(cluster, pod_info, 1 << number).groups:
        for claim, volume in group.bindings:
            storage.bind(claim, volume)
        for claim in group.provisions:
            if claim.access_modes & MANY_NODES:  # Pods on other nodes wait only until the volume is provisioned.
                storage.bind(claim, _new_volume(cluster, claim))
            else:
                storage.claims[claim.namespace, claim.name] = claim._replace(selected_node=cluster.names[number])


def finish_provisioning(cluster: Cluster) -> None:
    """Bind the new claims of all placed pods to volumes with the topology that their drivers give them.

    A CSI volume gets the node's values of the driver's topology keys (external-provisioner, topology.go).
    If neither the CSINode nor the driver is known, a claim that waits for its first consumer stays on its node.
    """
    storage = cluster.storage
    for pod, number in cluster.pods:
        for claim in storage.claims_of(pod.pod_info):
            if claim.bound or claim.volume or not storage.provisioner(claim):
                continue
            node, driver = cluster.nodes[number], storage.driver(claim)
            keys = storage.topology_keys.get((node.name, storage.provisioner(claim)))
            if keys is None and driver:
                keys = [driver.topology]
            if keys is not None:
                term = tuple(Requirement(key, "In", (node.labels[key],)) for key in keys if key in node.labels)
                affinity = (NodeTerm(term, ()),) if term else None
                storage.bind(claim, _new_volume(cluster, claim)._replace(affinity=affinity))


def _new_volume(cluster: Cluster, claim: Claim) -> PersistentVolume:
    name, driver = f"{claim.namespace}/{claim.name}", cluster.storage.classes[claim.storage_class].provisioner
    spec = {"accessModes": sorted(claim.access_modes), "csi": {"driver": driver, "volumeHandle": name}}
    return parse_volume({"metadata": {"name": name}, "spec": spec})


def allowed_nodes(cluster: Cluster, claim: Claim) -> NodeSet:
    """Return the nodes for which the known class of a claim can provision a volume."""
    storage_class = cluster.storage.classes[claim.storage_class]
    if storage_class.provisioner in NO_PROVISIONER:
        return 0
    terms = storage_class.allowed_topologies
    return union(cluster.matching(term) for term in terms if term) if terms else cluster.all_nodes


def reachable_nodes(cluster: Cluster, volume: PersistentVolume) -> NodeSet:
    """Return the nodes that match the affinity of a volume. Like CheckNodeAffinity, ignore matchFields."""
    return cluster.all_nodes if volume.affinity is None else cluster.in_any_term(volume.affinity, with_fields=False)


def _match(
    claims: list[Claim], candidates: Candidates, reachable: set[str]
) -> tuple[list[tuple[Claim, PersistentVolume]], list[Claim]]:
    """Return the bindings and the unmatched claims. A claim with a pre-bound volume gets no other."""
    bindings: dict[str, tuple[Claim, PersistentVolume]] = {}
    unmatched = []
    for claim in claims:
        unused = [volume for volume in candidates[claim] if volume.name not in bindings]
        pre_bound = [volume for volume in unused if volume.claim_ref]
        chosen = next((volume for volume in pre_bound or unused if volume.name in reachable), None)
        if chosen:
            bindings[chosen.name] = claim, chosen
        else:
            unmatched.append(claim)
    return list(bindings.values()), unmatched
