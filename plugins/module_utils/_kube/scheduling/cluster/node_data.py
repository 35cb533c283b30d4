# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data that stays on a node when its pods leave."""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum
from typing import NamedTuple, Optional

from ...api.host_paths import is_of_the_system, is_written, unwritten_volumes
from ...api.objects import field_at, mapping, mappings, text
from .cache import Cluster
from .node_set import NodeSet
from .owners import owners_of
from .pod import is_terminal
from .snapshot import Document, namespaced_name
from .volume_binder import reachable_nodes


class DataKind(Enum):
    """What becomes of the data in a volume if its pod starts on another node."""

    TEMPORARY = "temporary"  # It ends with the pod, like an emptyDir.
    HOST_PATH = "host-path"  # The next pod starts without it.
    UNRECORDED = "unrecorded"  # The same, unless the pod only reads it. The snapshot does not show that.
    LOCAL_VOLUME = "local-volume"  # The next pod gets no other node.


class NodeData(NamedTuple):
    """A volume of a pod, or the PersistentVolume of its claim. `path` is on the node."""

    kind: DataKind
    volume: str
    path: str = ""


class ClaimedVolume(NamedTuple):
    """A PersistentVolume that has or had a claim, and the nodes that reach it."""

    name: str
    claim: Optional[tuple[str, str]]  # None if it is gone
    nodes: NodeSet


def node_data(cluster: Cluster, pod: Document) -> Iterator[NodeData]:
    """Yield the volumes of a Pod whose data is on its node. The caller spares DaemonSets and static pods."""
    volumes = list(mappings(field_at(pod, "spec.volumes")))
    unwritten = unwritten_volumes(pod) if volumes else None
    for volume in volumes:
        name, host_path = text(volume.get("name")), mapping(volume.get("hostPath"))
        claim = mapping(volume.get("persistentVolumeClaim"))
        is_inline = volume.get("csi") is not None and field_at(volume, "csi.readOnly") is not True
        if is_inline or any(volume.get(source) is not None for source in ("emptyDir", "ephemeral", "gitRepo")):
            yield NodeData(DataKind.TEMPORARY, name)
        elif host_path and (writes := is_written(volume, unwritten)) is not False:
            yield NodeData(DataKind.HOST_PATH if writes else DataKind.UNRECORDED, name, _path(host_path))
        elif claim and (stored := cluster.storage.claims.get((namespaced_name(pod)[0], text(claim.get("claimName"))))):
            spec = mapping(cluster.volume_documents.get(stored.volume, {}).get("spec"))
            source = mapping(spec.get("hostPath") or spec.get("local"))
            if source and spec.get("nodeAffinity"):
                yield NodeData(DataKind.LOCAL_VOLUME, stored.volume, _path(source))
            elif source and not (
                name in (unwritten or ()) or claim.get("readOnly") is True or is_of_the_system(source)
            ):
                yield NodeData(DataKind.HOST_PATH, stored.volume, _path(source))


def claimed_volumes(cluster: Cluster) -> Iterator[ClaimedVolume]:
    """Yield the volumes with data that only some nodes reach, also if no pod uses them at the moment.

    The claim of a pod's generic ephemeral volume ends with that pod anyway.
    """
    documents = {namespaced_name(claim): claim for claim in cluster.snapshot.of("PersistentVolumeClaim")}
    by_volume = {claim.volume: key for key, claim in cluster.storage.claims.items()}
    for volume in cluster.storage.volumes.values():
        key = by_volume.get(volume.name)
        owners = mappings(field_at(documents.get(key or ("", "")), "metadata.ownerReferences"))
        if volume.affinity and (key or volume.claim_ref) and not any(owner.get("kind") == "Pod" for owner in owners):
            is_released = field_at(cluster.volume_documents.get(volume.name), "status.phase") in ("Failed", "Released")
            if nodes := reachable_nodes(cluster, volume):
                yield ClaimedVolume(volume.name, None if is_released else key, nodes)


def finished_writers(cluster: Cluster) -> NodeSet:
    """Return the nodes on which a finished pod, such as that of a backup, has written to a `hostPath`."""
    pods = (pod for pod in cluster.snapshot.of("Pod") if is_terminal(pod))
    of_workloads = (pod for pod in pods if all(kind != "DaemonSet" for kind, _namespace, _name in owners_of(pod)))
    writers = (pod for pod in of_workloads if any(data.kind is DataKind.HOST_PATH for data in node_data(cluster, pod)))
    return cluster.with_names(text(field_at(pod, "spec.nodeName")) for pod in writers)


def _path(source: Document) -> str:
    """A snapshot has only a checksum of the path of a bare pod."""
    path = text(source.get("path"))
    return path if path.startswith("/") else ""
