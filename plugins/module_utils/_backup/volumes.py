# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The volumes of the add-on local-path: where they are, and what a node's snapshots say about them.

The provisioner names each directory VOLUME_NAMESPACE_CLAIM (rancher/local-path-provisioner 0.0.37, provisioner.go).
So a node knows its claims without the API, and a claim that is created again gets another directory.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from fnmatch import fnmatchcase
from typing import Any, NamedTuple, Optional

from .._base.errors import Problem
from .repository import UploadHealth
from .retention import Listed

DEFAULT_PARENT = "/opt/local-path-provisioner"
"""Upstream's directory for the volumes of a host without `kube_data_dir`."""
DATA_SUBDIRECTORY = "local-path"
STAGING = ".restoring"
"""A restore downloads into this directory beside the volumes."""
INCOMPLETE_TAG = "incomplete"
"""restic could not read some files."""
MISSING_TAG = "missing="
"""With the name of a directory: the node has lost it, but its volume still exists."""
SIZE_TAG = "bytes="
"""With VOLUME:BYTES: the space that a restore needs."""
_PROVISIONER = "rancher.io/local-path"
_DIRECTORY = re.compile(r"(pvc-[0-9a-f-]{36})_([a-z0-9-]+)_([a-z0-9.-]+)")
_PLAIN_PATH = re.compile(r"(/\w[\w.-]*|/\.\w[\w.-]*)+", re.ASCII)  # It is no pattern for restic, and has no `..`.


class Volume(NamedTuple):
    """A bound volume. `claim` is NAMESPACE/NAME, and `created` is in seconds since the epoch."""

    claim: str
    node: str
    path: str
    created: int = 0


class VolumeHealth(NamedTuple):
    """The directories of volumes on a node at the time `read_at`, and the names of those in its last good backup."""

    paths: tuple[str, ...] = ()
    read_at: float = 0
    saved: tuple[str, ...] = ()
    uploads: Optional[UploadHealth] = None  # None if the node has no repository


class Download(NamedTuple):
    """A volume to restore. `source` is its path in the snapshot, and `size` is in bytes."""

    claim: str
    path: str
    snapshot: str
    source: str
    size: int = 0
    replaces: bool = False


def new_volume_parent(data_dir: str) -> str:
    """Return the directory in which a node with this `kube_data_dir` gets new volumes."""
    return f"{data_dir}/{DATA_SUBDIRECTORY}" if data_dir else DEFAULT_PARENT


def volume_parents(data_dir: str) -> list[str]:
    """Return the directories in which a node can have volumes. No backup reads, and no restore writes, another."""
    return sorted({DEFAULT_PARENT, new_volume_parent(data_dir)})


def claim_of(path: str) -> str:
    """Return NAMESPACE/CLAIM for the directory of a volume, and "" for any other path."""
    match = _PLAIN_PATH.fullmatch(path) and _DIRECTORY.fullmatch(posixpath.basename(path))
    return f"{match[2]}/{match[3]}" if match else ""


def volume_name(path: str) -> str:
    """Return the name of the PersistentVolume that has this directory."""
    return posixpath.basename(path).partition("_")[0]


def is_own_path(path: str, data_dir: str) -> bool:
    """Return whether the path is that of a volume, directly in one of a node's `volume_parents`."""
    return bool(claim_of(path)) and posixpath.dirname(path) in volume_parents(data_dir)


def is_excluded(path: str, patterns: Iterable[str]) -> bool:
    """Return whether `kube_volume_backup_exclude` leaves out the volume with this directory."""
    return any(fnmatchcase(claim_of(path), pattern) for pattern in patterns)


def download_problems(download: Download, data_dir: str) -> list[Problem]:
    """Return why a node must not restore this. The cluster supplies one path, and the repository the other."""
    problems = []
    if not is_own_path(download.path, data_dir):
        problems.append(Problem("path", repr(download.path), f"a volume in {' or '.join(volume_parents(data_dir))}"))
    if not (claim_of(download.source) and re.fullmatch("[0-9a-f]{64}", download.snapshot)):
        problems.append(Problem("source", repr(download.source), "a volume in a snapshot, with the whole ID"))
    return problems


def bound_volumes(persistent_volumes: Iterable[Mapping[str, Any]]) -> list[Volume]:
    """Return those of local-path that a claim uses. Earlier versions of the add-on have made `hostPath` volumes."""
    volumes = []
    for item in persistent_volumes:
        metadata, spec = item["metadata"], item["spec"]
        provisioner = metadata.get("annotations", {}).get("pv.kubernetes.io/provisioned-by")
        source = spec.get("local") or spec.get("hostPath")
        terms = spec.get("nodeAffinity", {}).get("required", {}).get("nodeSelectorTerms", ())
        nodes = [name for term in terms for rule in term.get("matchExpressions", ()) for name in rule.get("values", ())]
        if provisioner == _PROVISIONER and item.get("status", {}).get("phase") == "Bound" and source and nodes:
            created = datetime.strptime(metadata["creationTimestamp"], "%Y-%m-%dT%H:%M:%S%z").timestamp()
            claim = f"{spec['claimRef']['namespace']}/{spec['claimRef']['name']}"
            volumes.append(Volume(claim, nodes[0], source["path"], int(created)))
    return sorted(volumes)


def claims_of(pod: Mapping[str, Any]) -> set[str]:
    """Return NAMESPACE/CLAIM for each claim of a pod."""
    sources = (volume.get("persistentVolumeClaim") for volume in pod.get("spec", {}).get("volumes", ()))
    return {f"{pod['metadata']['namespace']}/{source['claimName']}" for source in sources if source}


def directories_in(snapshot: Listed) -> dict[str, str]:
    """Return the paths of the volumes in a snapshot, by the names of their directories."""
    return {posixpath.basename(path): path for path in snapshot.paths if claim_of(path)}


def size_in(snapshot: Listed, path: str) -> int:
    """Return the bytes of a volume as its node has reported them, or 0."""
    pattern = re.compile(rf"{SIZE_TAG}{volume_name(path)}:([0-9]{{1,18}})")
    return max((int(match[1]) for match in map(pattern.fullmatch, snapshot.tags) if match), default=0)


def last_copies(snapshots: Sequence[Listed]) -> set[str]:
    """Return the IDs of the snapshots that must not expire, because each is the newest with a missing volume.

    The retention ignores content, so later snapshots would displace them. `snapshots` begin with the oldest.
    """
    newest = {snapshot.ca: snapshot for snapshot in snapshots}
    missing = {tag.removeprefix(MISSING_TAG) for snapshot in newest.values() for tag in snapshot.tags}
    holders = {name: snapshot.id for snapshot in snapshots for name in directories_in(snapshot) if name in missing}
    return set(holders.values())
