# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module data_dir: mount the directories of `kube_data_dir` at their usual paths, or remove the mounts."""

from __future__ import annotations

import os

from ..._base.data import Params, Result
from ..._base.errors import InputError
from ..._linux.config_files import write_config_files
from ..._linux.distribution import has_selinux
from ..._linux.files import file_diff
from ..._linux.host import Host
from ..._linux.remove_files import remove_if_empty
from ..._linux.services import Service
from ..mounts import MOUNTS, Mount, unit_text
from .state import find_problems, read_disk, read_mount, unit_directory, unmounted, was_set_up


def work(host: Host, params: Params) -> Result:
    if params["state"] == "absent":
        return _remove(host)
    if problems := find_problems(host, params["path"], params["names"]):
        raise InputError(problems)
    return _set_up(host, params["path"], [MOUNTS[name] for name in params["names"]])


def _set_up(host: Host, directory: str, mounts: list[Mount]) -> Result:
    mount_point = read_disk(host, directory).mount_point
    differences, diff = [], []
    for mount in mounts:
        source, text = f"{directory}/{mount.name}", unit_text(mount, directory, mount_point)
        is_mounted = read_mount(host, mount, directory).is_mounted
        if is_mounted and host.read(mount.path) == text and all(map(host.exists, mount.links)):
            continue
        found = f"{mount.unit} differs, or is disabled" if is_mounted else f"{source} is not mounted at {mount.target}"
        differences.append([found, "applies in place"])
        # Before the unit: with one, a missing source counts as lost data.
        if not host.check_mode:
            os.makedirs(host.path(directory), mode=0o755, exist_ok=True)
            os.makedirs(host.path(source), mode=mount.mode, exist_ok=True)
        diff += write_config_files(host, [{"path": mount.path, "content": text, "mode": "0644", "validate": ""}])[
            "diff"
        ]
        if not host.check_mode:
            _start(host, mount, directory, relabel=not is_mounted)
    return {"changed": bool(differences), "differences": differences, "diff": diff}


def _start(host: Host, mount: Mount, directory: str, *, relabel: bool) -> None:
    unit = Service(host, mount.unit)
    error = unit.systemctl(["daemon-reload", "enable", "start"])
    if error or not read_mount(host, mount, directory).is_mounted:
        raise OSError(None, "\n".join([error or f"{mount.target} is not mounted", *unit.journal(5)]), mount.unit)
    if relabel and has_selinux(host):  # The policy has labels for the usual path, which new files inherit.
        host.run(["restorecon", host.path(mount.target)], check=True)


def _remove(host: Host) -> Result:
    """The data stays on the disk. This needs no disk, because it is also the way to replace a lost one."""
    diff = []
    for mount in MOUNTS.values():
        if not was_set_up(host, mount):
            continue
        directory = unit_directory(host, mount)
        # Check mode has not stopped the services.
        if not host.check_mode and (running := _running_services(host, mount)):
            host.warn(f"{mount.target} stays mounted, because {', '.join(running)} still runs; see docs/systems.md")
            continue
        if directory and mount.target in unmounted(host):
            host.warn(f"{directory}/{mount.name} is not mounted, so the reset has not cleaned it")
        diff.append(file_diff(mount.path, host.read(mount.path), ""))
        if not host.check_mode:
            _unmount(host, mount, directory)
    return {"changed": bool(diff), "differences": [], "diff": diff}


def _running_services(host: Host, mount: Mount) -> list[str]:
    states = {name: Service(host, name).show(check=True).active for name in mount.services}
    return [name for name, active in states.items() if active not in ("inactive", "failed")]


def _unmount(host: Host, mount: Mount, directory: str) -> None:
    unit = Service(host, mount.unit)
    if unit.show(check=True).active == "active" and (error := unit.systemctl(["stop"])):
        raise OSError(None, "\n".join([error, *unit.journal(5)]), mount.unit)
    unit.systemctl(["reset-failed"])
    for path in (*mount.links, mount.path):
        host.remove(path)
    host.run(["systemctl", "daemon-reload"], check=True)
    empty = [os.path.dirname(link) for link in mount.links if ".requires/" in link]
    empty += [mount.target, f"{directory}/{mount.name}"] if directory else [mount.target]
    for path in empty:
        remove_if_empty(host, path, [])
