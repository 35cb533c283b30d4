# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which volume comes from which snapshot, and name each one that does not come back."""

from __future__ import annotations

import math
import posixpath
import time
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._backup.retention import Listed
from ....module_utils._backup.volumes import (
    DATA_SUBDIRECTORY,
    INCOMPLETE_TAG,
    Download,
    Volume,
    claim_of,
    directories_in,
    exclusion_advice,
    is_own_path,
    size_in,
    volume_name,
)
from ....module_utils._base.errors import InputError, Problem, ProblemCollector
from ....module_utils._base.log_text import excerpt
from ....module_utils._base.text import plural
from ..inventory.findings import abbreviate
from ..inventory.variables.confirmation import confirmation_problems
from ..inventory.volume_repositories import URL, repository_name
from ..status.checks.volumes import NOT_OF_LOCAL_PATH, START_EMPTY
from ..topology_fact import TopologyFact
from .plan import MIB
from .repository import SOURCE

CAUTION = (
    "the files were copied while pods ran, so check each database, or load its dump: docs/volume_backup.md#load-a-dump"
)
SFTP_LOGIN = "an SSH key of root that the server accepts, and its host key; see docs/backup.md#other-storage"
_LATER = "run quorum.kube.volume_restore for it later"
_REPEAT = "Fix the cause above, and repeat the run; or add the claim to kube_volume_backup_exclude"
_SPARE_BYTES = 256 * MIB


def host_of(topology: TopologyFact, volume: Volume) -> str:
    """Return the host whose Node has the volume, or ""."""
    nodes = {*topology["control_plane"], *topology["nodes"]}
    hosts = (host for host in topology["hosts"] if host["name"] in nodes)
    return next((host["name"] for host in hosts if host["node_name"] == volume.node), "")


class VolumeContext(NamedTuple):
    """The input of a plan."""

    topology: TopologyFact
    volumes: Sequence[Volume]
    states: Mapping[str, Mapping[str, Any]]  # the results of volumes_info, for the hosts that have responded
    snapshots: Callable[[str], Sequence[Listed]]  # those of a host, oldest first; raises InputError
    users: Mapping[str, Sequence[str]] = {}  # the pods of each claim in kube_restore_claims
    restored: str = ""  # that of the cluster to which the volumes belong, as in `Listed`
    outside_limit: Collection[str] = ()  # the hosts that --limit excludes

    def data_dir(self, host: str) -> str:
        """Return a host's `kube_data_dir`, or ""."""
        return str(self.topology["by_name"][host]["data_dir"])


class VolumePlan:
    """The downloads of each host, and the volumes that a run leaves without a directory."""

    def __init__(self) -> None:
        self.downloads: dict[str, list[Download]] = {}
        self.restored: list[str] = []  # a line for each download
        self.lost: dict[str, str] = {}  # the reason for each claim
        self.unchecked: dict[str, str] = {}  # likewise
        self.unsaved: list[str] = []  # the claims of hand-made volumes
        self.left_behind: list[str] = []  # those of `lost` and `unchecked` that the user has not left out
        self.notes: list[str] = []

    def add(self, host: str, volume: Volume, snapshot: Listed, source: str, replaces: bool) -> None:
        """Plan the download of the directory `source`."""
        size = size_in(snapshot, source)
        download = Download(volume.claim, volume.path, snapshot.id, source, size, replaces)
        self.downloads.setdefault(host, []).append(download)
        self.restored.append(f"{volume.claim} on {host}, from {_describe(snapshot, source)}")

    def text(self, is_result: bool = False) -> str:
        """Return the plan, or what is true once all downloads have succeeded."""
        lines = []
        if self.restored:
            lines += ["restored volumes:" if is_result else "volumes to restore:", *_indented(self.restored)]
            lines += [CAUTION] if is_result else []
        if self.lost:
            lines.append("volumes that do not come back, so that their pods wait:")
            lines += [*_indented([f"{claim}: {why}" for claim, why in self.lost.items()]), START_EMPTY]
        if self.unsaved:
            lines.append("volumes that are in no backup, so that their pods may start on an empty directory:")
            lines += _indented([f"{claim}: {NOT_OF_LOCAL_PATH}" for claim in self.unsaved])
        if self.unchecked:
            lines.append("volumes that are not checked:")
            lines += _indented([f"{claim}: {why}" for claim, why in self.unchecked.items()])
        return "\n".join([*lines, *self.notes])

    def failure(self, advice: str = _REPEAT) -> str:
        """Return why the playbook fails after all its other work, or ""."""
        if not self.left_behind:
            return ""
        return (
            f"{plural(len(self.left_behind), 'volume')} left behind: {excerpt(abbreviate(self.left_behind))}. {advice}"
        )

    def as_dict(self) -> dict[str, Any]:
        """Return what the playbooks read."""
        return {
            "downloads": {host: [entry._asdict() for entry in own] for host, own in self.downloads.items()},
            "lost": list(self.lost),
            "failure": self.failure(),
            "result": self.text(is_result=True),
            "needs_attention": bool(self.lost or self.unsaved or self.unchecked),
        }


def plan_volume_restore(context: VolumeContext, check_mode: bool, show: Callable[[str], None]) -> VolumePlan:
    """Show and return the plan of the playbook volume_restore, or raise InputError with all problems."""
    topology = context.topology
    claims, source = list(dict.fromkeys(topology["restore_claims"])), topology["restore_from"]
    match = SOURCE.fullmatch(source or "repository")
    if not match:
        raise InputError([Problem("kube_restore_from", repr(source), "repository:ID, because no file has volumes")])
    if match[1] and not claims:
        raise InputError([Problem("kube_restore_claims", "not set", f"the claims to take from {source}")])
    if claims and not match[1]:
        plan = _list_snapshots(context, claims)
    elif claims:
        plan = _plan_replacement(context, claims, match[1])
    else:
        plan = plan_missing(context)
    if plan.downloads or check_mode:  # Otherwise the result has the same text.
        show(plan.text())
    unconfirmed = confirmation_problems(topology["confirm"], "volume_restore", topology["cluster_name"])
    if match[1] and unconfirmed and not check_mode:
        raise InputError(unconfirmed)
    return plan


def plan_missing(context: VolumeContext) -> VolumePlan:
    """Fill each volume without a directory from the newest snapshot that has it. Raise InputError with all problems."""
    plan, collector, present = VolumePlan(), ProblemCollector(), 0
    for volume in context.volumes:
        host = host_of(context.topology, volume)
        if not host:
            cause = f"it is bound to the node {volume.node}, and no host has that name now"
            plan.lost[volume.claim] = f"{cause}; to get it back, give a new host that name, at any address"
        elif host not in context.states:
            plan.unchecked[volume.claim] = f"{host} is unreachable, has failed, or is outside --limit; {_LATER}"
        elif not is_own_path(volume.path, context.data_dir(host)):
            problem = _path_problem(volume, host)
            if problem.place.endswith("kube_data_dir") and host in context.topology["volume_senders"]:
                collector.problems.append(problem)  # No run can change that variable once the node has joined.
            plan.unchecked[volume.claim] = str(problem)
        elif volume.path in context.states[host]["paths"]:
            present += 1
        else:
            try:
                _fill(plan, context, volume, host)
            except InputError as error:
                collector.problems += error.problems
        is_left_out = host in context.outside_limit or volume.is_excluded(context.topology["volume_backup_exclude"])
        if (volume.claim in plan.lost or volume.claim in plan.unchecked) and not is_left_out:
            plan.left_behind.append(volume.claim)
    collector.problems += [*_space_problems(plan, context), *_login_problems(plan, context)]
    collector.raise_if_any()
    if present or not context.volumes:
        plan.notes.append(f"volumes that have their directories, and stay as they are: {present}")
    return plan


def _fill(plan: VolumePlan, context: VolumeContext, volume: Volume, host: str) -> None:
    name = posixpath.basename(volume.path)
    if volume.is_excluded(context.topology["volume_backup_exclude"]):
        plan.lost[volume.claim] = "kube_volume_backup_exclude leaves it out"
    elif host not in context.topology["volume_senders"]:
        plan.lost[volume.claim] = f"{host} has no {URL}, so its volumes are in no backup"
    elif holders := [snapshot for snapshot in context.snapshots(host) if name in directories_in(snapshot)]:
        # A later cluster can be a practice restore, even if this one has sent nothing since.
        newest = ([snapshot for snapshot in holders if snapshot.restored <= context.restored] or holders)[-1]
        plan.add(host, volume, newest, directories_in(newest)[name], replaces=False)
    else:
        plan.lost[volume.claim] = f"no snapshot in {repository_name(volume.node)} has it"


def _plan_replacement(context: VolumeContext, claims: Sequence[str], requested: str) -> VolumePlan:
    plan, collector = VolumePlan(), ProblemCollector()
    for claim in claims:
        if pods := context.users.get(claim):
            found = f"in use by the pod {excerpt(abbreviate(list(pods)))}"
            collector.problems.append(Problem(claim, found, "no pod; first scale its workload to 0 replicas"))
        try:
            volume, host = _target(context, claim)
            snapshot = _select(context.snapshots(host), requested, volume)
            plan.add(host, volume, snapshot, _source(snapshot, volume), replaces=True)
        except InputError as error:
            collector.problems += error.problems
    collector.problems += [*_space_problems(plan, context), *_login_problems(plan, context)]
    collector.raise_if_any()
    plan.notes.append("the previous files stay beside the volumes, in a directory before-TIME, until you delete it")
    return plan


def _target(context: VolumeContext, claim: str) -> tuple[Volume, str]:
    """Return the volume of a claim, and its host. Raise InputError unless a restore can write there."""
    volume = next((volume for volume in context.volumes if volume.claim == claim), None)
    if volume is None:
        expected = "a bound claim; create it, start its pod once on the node that has had it, and stop that pod"
        raise InputError([Problem(claim, "no claim with a volume of local-path", expected)])
    host = host_of(context.topology, volume)
    if host not in context.states:
        raise InputError([Problem(claim, f"on the node {volume.node}", "a reachable host of this run with that name")])
    if host not in context.topology["volume_senders"]:
        raise InputError([Problem(f"{host}: {URL}", "not set", f"the place of the snapshots of {claim}")])
    if not is_own_path(volume.path, context.data_dir(host)):
        raise InputError([_path_problem(volume, host)])
    return volume, host


def _select(snapshots: Sequence[Listed], requested: str, volume: Volume) -> Listed:
    matching = [snapshot for snapshot in snapshots if snapshot.id.startswith(requested)]
    if len(matching) != 1:
        found = f"{plural(len(matching), 'snapshot')} with the ID {requested} in {repository_name(volume.node)}"
        raise InputError([Problem(volume.claim, found, "one; without kube_restore_from, the playbook lists them")])
    return matching[0]


def _source(snapshot: Listed, volume: Volume) -> str:
    """Return the volume's own directory in a snapshot, or else that of an earlier claim with its name."""
    directories = directories_in(snapshot)
    if own := directories.get(posixpath.basename(volume.path)):
        return own
    earlier = [path for path in directories.values() if claim_of(path) == volume.claim]
    if len(earlier) != 1:
        found = f"{plural(len(earlier), 'volume')} of that name in repository:{snapshot.id[:8]}"
        raise InputError(
            [Problem(volume.claim, found, "one; without kube_restore_from, the playbook lists the others")]
        )
    return earlier[0]


def _list_snapshots(context: VolumeContext, claims: Sequence[str]) -> VolumePlan:
    """A claim that was deleted can have been on any node."""
    plan, senders = VolumePlan(), context.topology["volume_senders"]
    if context.topology["confirm"]:
        raise InputError([Problem("kube_restore_from", "no ID", "repository:ID; omit kube_confirm to list them")])
    for claim in claims:
        bound = [volume for volume in context.volumes if volume.claim == claim]
        hosts, lines = [host_of(context.topology, volume) for volume in bound] or senders, []
        for host in filter(senders.__contains__, hosts):
            for snapshot in reversed(context.snapshots(host)):
                for path in (path for path in snapshot.paths if claim_of(path) == claim):
                    is_earlier = bound and volume_name(path) != volume_name(bound[0].path)
                    note = ", before the claim was created again" if is_earlier else ""
                    lines.append(f"{_describe(snapshot, path)}, from {host}{note}")
        if not lines:
            raise InputError([Problem(claim, "in no snapshot of its node", "a claim that a node has sent")])
        plan.notes += [f"snapshots of {claim}, the newest first:", *_indented(lines)]
    confirmation = f"kube_confirm=volume_restore:{context.topology['cluster_name']}"
    plan.notes.append(f"to restore one, stop the pods, and add -e kube_restore_from=repository:ID -e {confirmation}")
    return plan


def _path_problem(volume: Volume, host: str) -> Problem:
    data_dir, subdirectory = posixpath.split(posixpath.dirname(volume.path))
    if claim_of(volume.path) and subdirectory == DATA_SUBDIRECTORY:
        return Problem(f"{host}: kube_data_dir", "not set, or another", f"{data_dir}, which has the volume's path")
    return Problem(host, f"the path {excerpt(volume.path)}", "one that the add-on local-path has chosen")


def _space_problems(plan: VolumePlan, context: VolumeContext) -> Iterator[Problem]:
    for host, downloads in plan.downloads.items():
        by_parent: dict[str, list[Download]] = {}
        for download in downloads:
            by_parent.setdefault(posixpath.dirname(download.path), []).append(download)
        for parent, own in by_parent.items():
            needed = sum(download.size for download in own) + _SPARE_BYTES
            if (free := int(context.states[host]["free_bytes"].get(parent, 0))) >= needed:
                continue
            largest = max(own, key=lambda download: download.size)
            expected = f"{math.ceil(needed / MIB)} MiB, for {plural(len(own), 'volume')}"
            expected += f"; the largest is {largest.claim}, with {math.ceil(largest.size / MIB)} MiB"
            if not largest.replaces:
                advice = exclusion_advice([largest.claim], context.topology["volume_backup_exclude"])
                expected += f"; to go on without that one, {advice}"
            yield Problem(host, f"{free // MIB} MiB free in {parent}", expected)


def _login_problems(plan: VolumePlan, context: VolumeContext) -> Iterator[Problem]:
    for host in plan.downloads:
        if error := context.states[host].get("login_error"):
            yield Problem(host, f"no login to the sftp: repository: {excerpt(str(error))}", SFTP_LOGIN)


def _describe(snapshot: Listed, path: str) -> str:
    date = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(max(0, snapshot.time)))
    gaps = "; it lacks files that the node could not read" if INCOMPLETE_TAG in snapshot.tags else ""
    return f"repository:{snapshot.id[:8]} of {date} ({math.ceil(size_in(snapshot, path) / MIB)} MiB{gaps})"


def _indented(lines: Sequence[str]) -> list[str]:
    return [f"  {line}" for line in lines]
