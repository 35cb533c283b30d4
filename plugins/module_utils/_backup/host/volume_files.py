# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directories of the volumes on a node, and the module volumes_info."""

from __future__ import annotations

import os
import posixpath
import shutil
from collections.abc import Sequence
from functools import partial

from ..._base.data import Params, Result
from ..._kube.api.volumes import claim_names
from ..._kubeadm.host.kubectl import kubectl
from ..._kubeadm.host.listing import list_items
from ..._linux.host import Host
from ..repository import sftp_target
from ..volumes import STAGING, VolumeHealth, bound_volumes, claim_of, volume_parents
from .upload_state import VOLUMES, read_state, upload_health


def volume_paths(host: Host, data_dir: str) -> list[str]:
    """Return the directories of the node's volumes. Those that a restore has staged or set aside lie deeper."""
    paths = (path for parent in volume_parents(data_dir) for path in host.glob(f"{parent}/pvc-*"))
    return [path for path in paths if claim_of(path) and os.path.isdir(host.path(path))]


def sizes(host: Host, paths: Sequence[str]) -> dict[str, int]:
    """Return the bytes that a copy of each directory needs. Small files take whole blocks, and holes are filled."""
    found = dict.fromkeys(paths, 0)
    if not paths:
        return found
    for unit in ("--block-size=1", "--bytes"):
        # du fails if a file vanishes, but still prints the sums.
        for line in host.run(["du", "--summarize", unit, *map(host.path, paths)]).stdout.splitlines():
            size, _tab, path = line.partition("\t")
            path = path.removeprefix(host.root)
            found[path] = max(found[path], int(size))
    return found


def free_bytes(host: Host, parent: str) -> int:
    """Return the space for new volumes in a directory that need not exist. What a restore has staged counts as free."""
    staged = sizes(host, list(filter(host.exists, [f"{parent}/{STAGING}"])))
    while not host.exists(parent):
        parent = posixpath.dirname(parent)
    return shutil.disk_usage(host.path(parent)).free + sum(staged.values())


def volume_health(host: Host, data_dir: str) -> VolumeHealth:
    """Return what the playbook status needs of a node."""
    read_at, paths = host.clock.time(), tuple(volume_paths(host, data_dir))
    state = read_state(host, VOLUMES)
    return VolumeHealth(paths, read_at, state.saved, upload_health(host, VOLUMES), state.left_out)


def persistent_volumes(host: Host) -> list[Params]:
    """Return the PersistentVolumes of the cluster, on a control plane node. Raise OSError."""
    return list(list_items(partial(kubectl, host), "persistentvolumes"))


def _users(host: Host, claims: Sequence[str]) -> dict[str, list[str]]:
    """Return the pods that use each claim, or will."""
    users: dict[str, list[str]] = {claim: [] for claim in claims}
    active = "--field-selector=status.phase!=Succeeded,status.phase!=Failed"
    for namespace in sorted({claim.partition("/")[0] for claim in claims}):
        for pod in list_items(partial(kubectl, host), "pods", f"--namespace={namespace}", active):
            for claim in {f"{namespace}/{name}" for name in claim_names(pod)}.intersection(claims):
                users[claim].append(pod["metadata"]["name"])
    return users


def _login_error(host: Host, url: str) -> str:
    """Start the subsystem as restic does, which a blank host does not have yet. Without input, it ends at once."""
    try:
        target = sftp_target(url)
    except ValueError as error:
        return str(error)
    options = ["-oBatchMode=yes", "-oConnectTimeout=20", "-oUpdateHostKeys=no"]
    return host.run(["ssh", *options, "-s", *target, "sftp"], timeout=60).error


def work(host: Host, params: Params) -> Result:
    if params["cluster"]:
        volumes = [volume._asdict() for volume in bound_volumes(persistent_volumes(host))]
        return {"volumes": volumes, "users": _users(host, params["claims"])}
    return {
        "paths": volume_paths(host, params["data_dir"]),
        "free_bytes": {parent: free_bytes(host, parent) for parent in volume_parents(params["data_dir"])},
        "has_restic": host.which("restic") is not None,
        "login_error": _login_error(host, params["sftp_url"]) if params["sftp_url"] else "",
    }
