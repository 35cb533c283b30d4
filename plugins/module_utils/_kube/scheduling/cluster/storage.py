# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The storage objects that the volume plugins read. Sizes are in bytes."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ...api.objects import NodeTerm, int_or_default, items, mapping, mappings, string_map, text
from ...api.quantity import QuantityError, parse_quantity
from ...api.selectors import EVERYTHING, Requirement, Selector, selects
from .drivers import MIGRATED, Driver, known_driver
from .pod import DISK_FIELDS, PodInfo
from .snapshot import Document, Snapshot, namespaced_name
from .terms import node_terms, pod_selector

BIND_COMPLETED = "pv.kubernetes.io/bind-completed"
SELECTED_NODE = "volume.kubernetes.io/selected-node"
MANY_NODES = frozenset(["ReadOnlyMany", "ReadWriteMany"])
NO_PROVISIONER = ("", "kubernetes.io/no-provisioner")
IN_TREE_DISKS = frozenset([*DISK_FIELDS, "azureDisk", "cinder", "fc", "vsphereVolume"])
BETA_CLASS = "volume.beta.kubernetes.io/storage-class"
DEFAULT_CLASS = ("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class")


class BindingFailure(NamedTuple):
    """Why a claim stays Pending, and how to fix it."""

    cause: str
    fix: str


class Claim(NamedTuple):
    """A PersistentVolumeClaim. A `future` claim is created together with the pod."""

    namespace: str
    name: str
    uid: str
    volume: str
    storage_class: str
    bound: bool
    lost: bool
    deleting: bool
    request: Optional[int]
    access_modes: frozenset[str]
    volume_mode: str
    selector: Selector
    attributes_class: str
    selected_node: Optional[str]
    future: bool = False
    names_class: bool = True  # False if it gets the default class
    failure: Optional[BindingFailure] = None


class PersistentVolume(NamedTuple):
    name: str
    labels: Mapping[str, str]
    capacity: int
    storage_class: str
    access_modes: frozenset[str]
    volume_mode: str
    affinity: Optional[tuple[NodeTerm, ...]]
    claim_ref: tuple[str, ...]  # namespace, name and UID, or empty
    available: bool
    deleting: bool
    driver: str
    handle: str
    is_disk: bool  # an in-tree source that is attached to a node
    attributes_class: str

    def is_reserved_for(self, claim: Claim) -> bool:
        """Return whether `claimRef` refers to the claim (IsVolumeBoundToClaim)."""
        return self.claim_ref[:2] == (claim.namespace, claim.name) and self.claim_ref[2] in ("", claim.uid)

    def satisfies(self, claim: Claim) -> bool:
        """Return whether the volume matches a claim, apart from the node (FindMatchingVolume)."""
        if self.deleting or self.capacity < (claim.request or 0):
            return False
        if self.volume_mode != claim.volume_mode or self.attributes_class != claim.attributes_class:
            return False
        if self.claim_ref:
            return self.is_reserved_for(claim)
        is_offered = self.available and self.storage_class == claim.storage_class
        return is_offered and selects(claim.selector, self.labels) and claim.access_modes <= self.access_modes


class StorageClass(NamedTuple):
    provisioner: str
    waits_for_consumer: bool
    allowed_topologies: list[Selector]


class CSIStorageCapacity(NamedTuple):
    storage_class: str
    max_volume_size: Optional[int]
    capacity: int
    topology: Selector

    def fits(self, claim: Claim) -> bool:
        """Return whether the driver can provision the claim from this capacity."""
        is_enough = self.max_volume_size is not None and self.max_volume_size >= (claim.request or 0)
        return is_enough and self.storage_class == claim.storage_class


class Storage:
    """The storage objects of a snapshot. Each kind is parsed on first use."""

    def __init__(self, snapshot: Snapshot) -> None:
        self.snapshot = snapshot

    @cached_property
    def claims(self) -> dict[tuple[str, str], Claim]:
        return {namespaced_name(claim): parse_claim(claim) for claim in self.snapshot.of("PersistentVolumeClaim")}

    @cached_property
    def volumes(self) -> dict[str, PersistentVolume]:
        return {name: parse_volume(document) for name, document in self.snapshot.by_name("PersistentVolume").items()}

    @cached_property
    def classes(self) -> dict[str, StorageClass]:
        return {name: _parse_class(document) for name, document in self.snapshot.by_name("StorageClass").items()}

    @cached_property
    def limits(self) -> dict[str, dict[str, Optional[int]]]:
        """The maximum number of volumes by node and CSI driver. None means unlimited."""
        return {name: _parse_limits(document) for name, document in self.snapshot.by_name("CSINode").items()}

    @cached_property
    def topology_keys(self) -> dict[tuple[str, str], list[str]]:
        """The node labels that limit where a volume is usable, by node and CSI driver."""
        return {
            (name, text(driver.get("name"))): list(map(text, items(driver.get("topologyKeys"))))
            for name, document in self.snapshot.by_name("CSINode").items()
            for driver in mappings(mapping(document.get("spec")).get("drivers"))
        }

    @cached_property
    def drivers(self) -> dict[str, Mapping[str, Any]]:
        return {name: mapping(document.get("spec")) for name, document in self.snapshot.by_name("CSIDriver").items()}

    @cached_property
    def capacities(self) -> list[CSIStorageCapacity]:
        return [_parse_capacity(document) for document in self.snapshot.of("CSIStorageCapacity")]

    @cached_property
    def attachments(self) -> dict[str, dict[str, str]]:
        """The driver of each attached CSI volume, by node and volume."""
        by_node: dict[str, dict[str, str]] = {}
        for document in self.snapshot.of("VolumeAttachment"):
            spec = mapping(document.get("spec"))
            volume = self.volumes.get(text(mapping(spec.get("source")).get("persistentVolumeName")))
            attacher = text(spec.get("attacher"))
            if volume is not None and volume.driver and attacher:
                by_node.setdefault(text(spec.get("nodeName")), {})[f"{attacher}/{volume.handle}"] = attacher
        return by_node

    @cached_property
    def default_class(self) -> str:
        """The newest default StorageClass; the first by name if several are equally new."""
        created = {}
        for name, document in self.snapshot.by_name("StorageClass").items():
            metadata = mapping(document.get("metadata"))
            if any(mapping(metadata.get("annotations")).get(key) == "true" for key in DEFAULT_CLASS):
                created[name] = str(metadata.get("creationTimestamp") or "")
        return max(sorted(created), key=created.__getitem__, default="")

    def claims_of(self, pod_info: PodInfo) -> list[Claim]:
        """Return the known claims of a pod, in the order of its volumes."""
        namespace = pod_info.namespace
        return [self.claims[namespace, name] for name in pod_info.claim_names if (namespace, name) in self.claims]

    def missing_claims(self, pod_info: PodInfo) -> list[str]:
        """Return the names of the unknown claims of a pod."""
        return [name for name in pod_info.claim_names if (pod_info.namespace, name) not in self.claims]

    def claim_lookup_error(self, pod_info: PodInfo) -> str:
        """Return upstream's error for the first claim that is known not to exist, if any."""
        absent = self.missing_claims(pod_info) if self.snapshot.is_complete("PersistentVolumeClaim") else []
        return f'persistentvolumeclaim "{absent[0]}" not found' if absent else ""

    def delayed_claims(self, pod_info: PodInfo) -> list[Claim]:
        """Return the claims that are bound when the pod is scheduled."""
        return [claim for claim in self.claims_of(pod_info) if self.is_delayed(claim)]

    def is_delayed(self, claim: Claim) -> bool:
        """Return whether a claim is unbound and has a WaitForFirstConsumer class."""
        storage_class = self.classes.get(claim.storage_class)
        return not (claim.bound or claim.volume) and storage_class is not None and storage_class.waits_for_consumer

    def provisioner(self, claim: Claim) -> str:
        """Return the name of the driver that creates volumes for the class of a claim, or an empty string."""
        storage_class = self.classes.get(claim.storage_class)
        name = "" if storage_class is None or storage_class.provisioner in NO_PROVISIONER else storage_class.provisioner
        return MIGRATED.get(name, name)

    def driver(self, claim: Claim) -> Optional[Driver]:
        """Return the properties of the claim's provisioner, if it is a well-known one."""
        return known_driver(self.provisioner(claim))

    def lacks_driver(self, provisioner: str) -> bool:
        """Return whether a provisioner is a CSI driver that is certainly not installed."""
        name = MIGRATED.get(provisioner, provisioner)
        is_registered = "/" in name or name in self.drivers or any(name in each for each in self.limits.values())
        return not is_registered and self.snapshot.is_complete("CSIDriver") and self.snapshot.is_complete("CSINode")

    @cached_property
    def shared_classes(self) -> list[str]:
        """The sorted names of the classes that are known to provision ReadWriteMany file systems."""
        installed = {name: each for name, each in self.classes.items() if not self.lacks_driver(each.provisioner)}
        drivers = {name: known_driver(each.provisioner) for name, each in installed.items()}
        return sorted(name for name, driver in drivers.items() if driver and not driver.rejected_modes)

    def bind(self, claim: Claim, volume: PersistentVolume) -> None:
        """Bind a claim and a volume to each other."""
        self.claims[claim.namespace, claim.name] = claim._replace(bound=True, volume=volume.name)
        self.volumes[volume.name] = volume._replace(claim_ref=(claim.namespace, claim.name, claim.uid), available=False)

    def attaches_to_one_node(self, claim: Claim) -> Optional[bool]:
        """Return whether a second node gets a Multi-Attach error for the claim, or None if that is unknown.

        Source: Kubernetes pkg/volume/util IsMultiAttachAllowed, pkg/volume/csi skipAttach (1.28 - 1.38).
        """
        volume, storage_class = self.volumes.get(claim.volume), self.classes.get(claim.storage_class)
        if (volume or claim).access_modes & MANY_NODES:
            return False
        driver = volume.driver if volume else storage_class.provisioner if storage_class else ""
        if driver in self.drivers:
            return self.drivers[driver].get("attachRequired") is not False
        if volume:
            return bool(driver) or volume.is_disk
        # The name of a CSI driver has no slash. Other provisioners create local directories and network shares.
        return False if "/" in driver else None

    def tracks_capacity(self, class_name: str) -> bool:
        """Return whether the driver of a known class publishes CSIStorageCapacity objects."""
        return self.drivers.get(self.classes[class_name].provisioner, {}).get("storageCapacity") is True


def parse_claim(document: Document) -> Claim:
    """Parse a PersistentVolumeClaim."""
    metadata, spec, status = (mapping(document.get(part)) for part in ("metadata", "spec", "status"))
    annotations, class_name = string_map(metadata.get("annotations")), spec.get("storageClassName")
    requests = mapping(mapping(spec.get("resources")).get("requests"))
    return Claim(
        *namespaced_name(document),
        uid=text(metadata.get("uid")),
        volume=text(spec.get("volumeName")),
        storage_class=annotations.get(BETA_CLASS, text(class_name)),
        bound=bool(spec.get("volumeName")) and BIND_COMPLETED in annotations,
        lost=status.get("phase") == "Lost",
        deleting=metadata.get("deletionTimestamp") is not None,
        request=_bytes(requests["storage"]) if "storage" in requests else None,
        access_modes=frozenset(map(text, items(spec.get("accessModes")))),
        volume_mode=text(spec.get("volumeMode")) or "Filesystem",
        selector=EVERYTHING if spec.get("selector") is None else pod_selector(spec["selector"]),
        attributes_class=text(spec.get("volumeAttributesClassName")),
        selected_node=annotations.get(SELECTED_NODE),
        names_class=class_name is not None or BETA_CLASS in annotations,
    )


def parse_volume(document: Document) -> PersistentVolume:
    """Parse a PersistentVolume."""
    metadata, spec, status = (mapping(document.get(part)) for part in ("metadata", "spec", "status"))
    ref, csi = spec.get("claimRef"), mapping(spec.get("csi"))
    return PersistentVolume(
        name=text(metadata.get("name")),
        labels=string_map(metadata.get("labels")),
        capacity=_bytes(mapping(spec.get("capacity")).get("storage")),
        storage_class=string_map(metadata.get("annotations")).get(BETA_CLASS, text(spec.get("storageClassName"))),
        access_modes=frozenset(map(text, items(spec.get("accessModes")))),
        volume_mode=text(spec.get("volumeMode")) or "Filesystem",
        affinity=node_terms(mapping(spec.get("nodeAffinity")).get("required")),
        claim_ref=tuple(text(ref.get(key)) for key in ("namespace", "name", "uid")) if isinstance(ref, dict) else (),
        available=status.get("phase") == "Available",
        deleting=metadata.get("deletionTimestamp") is not None,
        driver=text(csi.get("driver")),
        is_disk=not IN_TREE_DISKS.isdisjoint(spec),
        handle=text(csi.get("volumeHandle")),
        attributes_class=text(spec.get("volumeAttributesClassName")),
    )


def _parse_class(document: Document) -> StorageClass:
    topologies: list[Selector] = [
        tuple(
            Requirement(text(entry.get("key")), "In", tuple(map(text, items(entry.get("values")))))
            for entry in mappings(term.get("matchLabelExpressions"))
        )
        for term in mappings(document.get("allowedTopologies"))
    ]
    waits_for_consumer = document.get("volumeBindingMode") == "WaitForFirstConsumer"
    return StorageClass(text(document.get("provisioner")), waits_for_consumer, topologies)


def _parse_limits(csi_node: Document) -> dict[str, Optional[int]]:
    limits = {}
    for driver in mappings(mapping(csi_node.get("spec")).get("drivers")):
        count = mapping(driver.get("allocatable")).get("count")
        limits[text(driver.get("name"))] = None if count is None else int_or_default(count)
    return limits


def _parse_capacity(document: Document) -> CSIStorageCapacity:
    limit = document.get("maximumVolumeSize", document.get("capacity"))
    return CSIStorageCapacity(
        storage_class=text(document.get("storageClassName")),
        max_volume_size=None if limit is None else _bytes(limit),
        capacity=_bytes(document.get("capacity")),
        topology=pod_selector(document.get("nodeTopology")),
    )


def _bytes(value: object) -> int:
    try:
        return parse_quantity(value).value()
    except QuantityError:
        return 0
