# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the local-path volumes: their directories, their nodes and their backups."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator

from .....module_utils._backup.volumes import Volume, is_own_path
from ...inventory.findings import abbreviate
from ...inventory.volume_repositories import URL, has_repository, unsaved_claims
from ..causes import Fault
from ..context import HostStatus, StatusContext
from .etcd import age_text, upload_faults

START_EMPTY = "to start a pod without its data, delete its claim and the pod, and create the claim again"
NOT_OF_LOCAL_PATH = "it is a local or hostPath volume, but none of the add-on local-path"
NO_ADDON = "kube_addons lacks local-path, or has it with its own source"
_MOVE = "move the data to a new claim of the StorageClass local-path"


def summary(context: StatusContext) -> Iterator[str]:
    """Yield the header line, unless the cluster has no such volume."""
    volumes, hosts = context.cluster.volumes, _hosts(context)
    counts, ages = dict.fromkeys(("in no backup", "excluded", "missing", "not checked"), 0), []
    for volume in volumes:
        host = hosts.get(volume.node)
        if _lacks_node(context, volume) or (host and _lacks_directory(context, volume, host)):
            counts["missing"] += 1
        elif volume.is_excluded(context.topology["volume_backup_exclude"]):
            counts["excluded"] += 1
        elif host is None:
            counts["not checked"] += 1
        elif host.health.volumes.uploads and posixpath.basename(volume.path) in host.health.volumes.saved:
            ages.append(host.health.volumes.uploads.age_seconds or 0)
        else:
            counts["in no backup"] += 1
    if volumes:
        saved = f"{len(ages)} in a backup of {age_text(max(ages))} ago, " if ages else ""
        others = [f"{count} {state}" for state, count in counts.items() if count or state == "in no backup"]
        yield f"local-path volumes: {len(volumes)}; {saved}{', '.join(others)}"


def missing(context: StatusContext) -> Iterator[Fault]:
    """Report a bound volume whose node or directory is gone. Its pod cannot start."""
    hosts = _hosts(context)
    for volume in context.cluster.volumes:
        host, fix = hosts.get(volume.node), "run quorum.kube.volume_restore"
        if _lacks_node(context, volume):
            found = f"the volume of {volume.claim} is on the node {volume.node}, which the cluster no longer has"
            fix = f"join a host with that name, and {fix}"
        elif host and _lacks_directory(context, volume, host):
            found = f"the volume of {volume.claim} has no directory on {host.name}: {volume.path} is missing"
            if not _may_be_saved(context, volume, host.name):
                yield Fault(
                    f"{found}, and no repository of the inventory restores it", START_EMPTY, subjects=[volume.claim]
                )
                continue
        else:
            continue
        yield Fault(found, f"{fix}; {START_EMPTY}", subjects=[volume.claim])


def backups(context: StatusContext) -> Iterator[Fault]:
    """Report volumes that do not arrive in the repository of their node."""
    yield from upload_faults(
        "backup of the volumes", {host.name: host.health.volumes.uploads for host in context.hosts}
    )


def left_out(context: StatusContext) -> Iterator[Fault]:
    """Report a volume that its node has seen and not sent, although the inventory does not exclude it.

    A comparison of times would also report one that is newer than the start of the last backup.
    """
    hosts, patterns = _hosts(context), context.topology["volume_backup_exclude"]
    claims: dict[str, list[str]] = {}
    for volume in context.cluster.volumes:
        host = hosts.get(volume.node)
        if host and volume.path in host.health.volumes.left_out and not volume.is_excluded(patterns):
            claims.setdefault(host.name, []).append(volume.claim)
    for name, own in claims.items():
        found = f"the last backup of {name} has left out {abbreviate(own)}, which the inventory does not exclude"
        fix = "run quorum.kube.site --tags backup_repository; if a volume's directory is a link, first make it a mount"
        yield Fault(found, fix, hosts=[name], subjects=own)


def unsent(context: StatusContext) -> Iterator[Fault]:
    """Report the volumes that no timer is meant to send, once the inventory has a repository."""
    topology = context.topology
    if not has_repository(topology):
        return
    claims: dict[tuple[str, str], list[str]] = {}
    for volume in context.cluster.volumes:
        if volume.is_excluded(topology["volume_backup_exclude"]) or _lacks_node(context, volume):
            continue
        if cause := _why_unsent(context, volume):
            claims.setdefault(cause, []).append(volume.claim)
    if others := unsaved_claims(topology, context.cluster.other_claims):
        claims[NOT_OF_LOCAL_PATH, _MOVE] = others
    for (reason, fix), own in claims.items():
        found = f"no backup has the volume of {abbreviate(own)}: {reason}"
        yield Fault(found, f"{fix}, or list the claim in the inventory's kube_volume_backup_exclude")


def _why_unsent(context: StatusContext, volume: Volume) -> tuple[str, str] | None:
    """Return the reason and the fix, unless the volume's node has a timer that looks for it."""
    topology, name = context.topology, context.host_name(volume.node)
    if not topology["volume_senders"]:
        return NO_ADDON, "add it by its name and run site"
    if name not in context.kubeadm_nodes or topology["by_name"][name]["node_name"] != volume.node:
        return f"its node {volume.node} is not in the inventory", "add that host"
    if name not in topology["volume_senders"]:
        return f"{name} has no {URL}", "set that and run site (docs/volume_backup.md#the-volumes-of-worker-nodes)"
    if not is_own_path(volume.path, topology["by_name"][name]["data_dir"]):
        return f"its path on {name} is not one that the add-on local-path chooses", _MOVE
    if any(host.health.volumes.uploads is None for host in context.inspected_hosts([name])):
        return f"{name} has no timer for its repository yet", "run quorum.kube.site"
    return None


def _hosts(context: StatusContext) -> dict[str, HostStatus]:
    """Return the inspected hosts by the names of their Nodes."""
    by_name = context.topology["by_name"]
    return {by_name[host.name]["node_name"]: host for host in context.inspected_hosts(context.kubeadm_nodes)}


def _may_be_saved(context: StatusContext, volume: Volume, host: str) -> bool:
    """Return whether volume_restore could bring the volume back."""
    topology = context.topology
    if volume.claim in context.lost_claims or volume.is_excluded(topology["volume_backup_exclude"]):
        return False
    return host in topology["volume_senders"]


def _lacks_node(context: StatusContext, volume: Volume) -> bool:
    return all(f"kubernetes.io/hostname={volume.node}" not in node.labels for node in context.cluster.nodes)


def _lacks_directory(context: StatusContext, volume: Volume, host: HostStatus) -> bool:
    """The host has looked only in its own directories, and perhaps before the volume was created."""
    state, data_dir = host.health.volumes, context.topology["by_name"][host.name]["data_dir"]
    return is_own_path(volume.path, data_dir) and volume.path not in state.paths and volume.created < state.read_at - 1
