# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The volumes of the add-on local-path: where they are, and what a node's snapshots say about them.

The provisioner names each directory VOLUME_NAMESPACE_CLAIM (rancher/local-path-provisioner 0.0.39, provisioner.go).
So a node knows its claims without the API, and a claim that is created again gets another directory.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from fnmatch import fnmatchcase
from typing import Any, NamedTuple, Optional

from .._base.errors import Problem
from .._kube.api.volumes import is_local_path
from .repository import UploadHealth
from .retention import Listed, histories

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
_DIRECTORY = re.compile(r"(pvc-[0-9a-f-]{36})_([a-z0-9-]+)_([a-z0-9.-]+)")
_PLAIN_PATH = re.compile(r"(/\w[\w.-]*|/\.\w[\w.-]*)+", re.ASCII)  # It is no pattern for restic, and has no `..`.


class Volume(NamedTuple):
    """A bound volume. `claim` is NAMESPACE/NAME, and `created` is in seconds since the epoch."""

    claim: str
    node: str
    path: str
    created: int = 0

    def is_excluded(self, patterns: Iterable[str]) -> bool:
        """Return whether the patterns leave it out. Its node knows only the claim that its directory names."""
        return is_excluded(claim_of(self.path) or self.claim, patterns)


class VolumeHealth(NamedTuple):
    """The directories of volumes on a node at the time `read_at`, and the names of those in its last good backup."""

    paths: tuple[str, ...] = ()
    read_at: float = 0
    saved: tuple[str, ...] = ()
    uploads: Optional[UploadHealth] = None  # None if the node has no repository
    left_out: tuple[str, ...] = ()  # the paths that the last good backup has seen, and has not sent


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


def is_excluded(claim: str, patterns: Iterable[str]) -> bool:
    """Return whether `kube_volume_backup_exclude` leaves out NAMESPACE/CLAIM."""
    return any(fnmatchcase(claim, pattern) for pattern in patterns)


def download_problems(download: Download, data_dir: str) -> list[Problem]:
    """Return why a node must not restore this. The cluster supplies one path, and the repository the other."""
    problems = []
    if not is_own_path(download.path, data_dir):
        problems.append(Problem("path", repr(download.path), f"a volume in {' or '.join(volume_parents(data_dir))}"))
    if not (claim_of(download.source) and re.fullmatch("[0-9a-f]{64}", download.snapshot)):
        problems.append(Problem("source", repr(download.source), "a volume in a snapshot, with the whole ID"))
    return problems


def exclusion_advice(claims: Iterable[str], patterns: Iterable[str]) -> str:
    """Return how one run leaves out some claims. The option replaces the inventory's `patterns`, also in the timers."""
    option = f"-e 'kube_volume_backup_exclude={','.join([*patterns, *claims])}'"
    return f"add {option}, and then run site without it"


def bound_volumes(persistent_volumes: Iterable[Mapping[str, Any]]) -> list[Volume]:
    """Return those of local-path that a claim uses. Their type is `local` or `hostPath`."""
    volumes = []
    for claim, path, item in _in_directories(persistent_volumes):
        if node := _local_path_node(item):
            created = datetime.strptime(item["metadata"]["creationTimestamp"], "%Y-%m-%dT%H:%M:%S%z").timestamp()
            volumes.append(Volume(claim, node, path, int(created)))
    return sorted(volumes)


def other_claims(persistent_volumes: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the claims of all other bound `local` and `hostPath` volumes, such as hand-made ones. No node sends them.

    They are no `Volume`, because they may have no node, and their directories do not name their claims.
    """
    return sorted(claim for claim, _path, item in _in_directories(persistent_volumes) if not _local_path_node(item))


def _in_directories(persistent_volumes: Iterable[Mapping[str, Any]]) -> Iterator[tuple[str, str, Mapping[str, Any]]]:
    """Yield the claim, the path and the object of each bound volume that is a directory of a host."""
    for item in persistent_volumes:
        spec = item["spec"]
        source = spec.get("local") or spec.get("hostPath")
        if source and item.get("status", {}).get("phase") == "Bound":
            yield f"{spec['claimRef']['namespace']}/{spec['claimRef']['name']}", source["path"], item


def _local_path_node(item: Mapping[str, Any]) -> str:
    """Return the node on which local-path has made a PersistentVolume, or ""."""
    terms = item["spec"].get("nodeAffinity", {}).get("required", {}).get("nodeSelectorTerms", ())
    nodes = [name for term in terms for rule in term.get("matchExpressions", ()) for name in rule.get("values", ())]
    return str(nodes[0]) if nodes and is_local_path(item) else ""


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
    needed: set[str] = set()
    for history in histories(snapshots):
        missing = {tag.removeprefix(MISSING_TAG) for tag in history[-1].tags}
        holders = {name: snapshot.id for snapshot in history for name in directories_in(snapshot) if name in missing}
        needed.update(holders.values())
    return needed
