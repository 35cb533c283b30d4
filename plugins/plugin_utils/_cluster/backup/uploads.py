# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of the playbook backup: which data is in a backup of this run, and which is not."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._backup.volumes import Volume, is_own_path
from ....module_utils._base.log_text import excerpt
from ....module_utils._base.text import plural
from ..inventory.findings import abbreviate
from ..inventory.volume_repositories import URL, has_repository, unsaved_claims
from ..status.checks.etcd import age_text
from ..status.checks.volumes import NO_ADDON, NOT_OF_LOCAL_PATH
from ..topology_fact import TopologyFact
from .volume_plan import host_of

Upload = Mapping[str, Any]
"""The registered result of the module backup_upload. A worker node can put anything into its own."""


class Uploads(NamedTuple):
    """What the hosts have sent."""

    topology: TopologyFact
    sender: str  # the host that has had to send the cluster, or ""
    of_cluster: Upload
    of_volumes: Mapping[str, Upload]  # by the name of the host
    outside_limit: Collection[str] = ()


class Report(NamedTuple):
    """The lines of the result, and why the run fails."""

    lines: list[str]
    failures: list[str]


def planned_uploads(topology: TopologyFact, sender: str) -> list[str]:
    """Return the lines of the plan for the repositories."""
    lines = [f"  the cluster, from {sender}"] if sender else []
    if topology["volume_senders"]:
        lines.append(f"  the local-path volumes of {abbreviate(topology['volume_senders'])}")
    return ["then it sends these to the repositories, and waits for them:", *lines] if lines else []


def cluster_sender(topology: TopologyFact, healthy: str) -> str:
    """Return the one host that sends the cluster, or "". Each further backup would displace an older one."""
    senders = topology["backup_senders"]
    return healthy if healthy in senders else next(iter(senders), "")


def report(uploads: Uploads, volumes: Sequence[Volume], other_claims: Sequence[str]) -> Report:
    """Return a line for each volume. With a repository, each volume that the user has not left out must be saved."""
    topology, lines, failures = uploads.topology, [], []
    if not has_repository(topology):
        lacking = f"no backup has the data of {plural(len(volumes), 'local-path volume')}"
        return Report([f"{lacking}; see docs/volume_backup.md#back-up-volumes"] if volumes else [], [])
    if uploads.sender and uploads.of_cluster.get("is_sent") is True:
        lines.append(f"{uploads.sender} has sent the cluster to kube_backup_repository")
    elif uploads.sender:
        failures.append(f"{uploads.sender} has not sent the cluster to its repository: {_error(uploads.of_cluster)}")
    states, unsaved = [], []
    for volume in volumes:
        state, is_unsaved = _state(uploads, volume)
        states.append(f"  {volume.claim} on {volume.node}: {state}")
        if is_unsaved:
            unsaved.append(volume.claim)
    for claim in unsaved_claims(topology, other_claims):
        states.append(f"  {claim}: not saved: {NOT_OF_LOCAL_PATH}")
        unsaved.append(claim)
    if states:
        lines += ["volumes:", *states]
    for host, upload in [(uploads.sender, uploads.of_cluster), *uploads.of_volumes.items()]:
        if upload.get("is_sent") is True and upload.get("error"):
            lines.append(f"{host} has failed after its upload: {_error(upload)}")
    if unsaved:
        failures.append(
            f"{plural(len(unsaved), 'volume')} not saved: {excerpt(abbreviate(unsaved))}."
            " Fix the cause above, and repeat the run; or add the claim to kube_volume_backup_exclude"
        )
    return Report(lines, failures)


def _state(uploads: Uploads, volume: Volume) -> tuple[str, bool]:
    """Return the state of a volume's backup, and whether it fails the run."""
    topology = uploads.topology
    host = host_of(topology, volume)
    if volume.is_excluded(topology["volume_backup_exclude"]):
        return "kube_volume_backup_exclude leaves it out", False
    if host in uploads.outside_limit:
        return "not saved, because --limit excludes its node", False
    upload = uploads.of_volumes.get(host, {})
    age = upload.get("age_seconds")
    if not isinstance(age, int) or posixpath.basename(volume.path) not in _strings(upload, "saved"):
        return f"not saved: {_why_unsaved(topology, volume, host, upload)}", True
    if upload.get("is_sent") is True:
        return f"in a backup of {age_text(age)} ago", False
    return f"not saved: {_error(upload)}; its last backup is {age_text(age)} old", True


def _why_unsaved(topology: TopologyFact, volume: Volume, host: str, upload: Upload) -> str:
    if not host:
        return "its node is not in the inventory"
    if not topology["volume_senders"]:
        return NO_ADDON
    if host not in topology["volume_senders"]:
        return f"{host} has no {URL}"
    if upload.get("is_sent") is not True:
        return _error(upload)
    if not is_own_path(volume.path, topology["by_name"][host]["data_dir"]):
        return "its path is not one that the add-on local-path chooses"
    if volume.path in _strings(upload, "left_out"):
        return "its directory is a link, or the node's timer excludes it; run quorum.kube.site --tags backup_repository"
    return f"{excerpt(volume.path)} is missing"


def _strings(upload: Upload, key: str) -> list[Any]:
    value = upload.get(key)
    return value if isinstance(value, list) else []


def _error(upload: Upload) -> str:
    if upload.get("unreachable"):
        return "the host is unreachable"
    return excerpt(str(upload.get("error") or upload.get("msg") or "the host has left the run"), 400)
