# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the disk and the bind mounts of `kube_data_dir`."""

from __future__ import annotations

import os
import re
import stat
from collections.abc import Iterable
from pathlib import PurePosixPath
from typing import NamedTuple

from ..._base.errors import Problem
from ..._base.kubelet_directory import is_of_kubelet
from ..._linux.files import read_exact
from ..._linux.host import Host
from ..mounts import (
    HEADER,
    KUBELET,
    MOUNTS,
    DataDirProblem,
    Disk,
    Mount,
    MountState,
    change_problems,
    disk_problems,
    mount_problems,
)


class _Entry(NamedTuple):
    """A line of /proc/self/mountinfo (proc_pid_mountinfo(5))."""

    device: str
    mount_point: str
    type: str
    options: list[str]


def find_problems(host: Host, directory: str, names: Iterable[str]) -> list[Problem]:
    """Return why the mounts `names` must not be set up. `directory` is empty if the inventory has none."""
    problems = list(change_problems(directory, current_directory(host)))
    mounts = [MOUNTS[name] for name in names]
    if problems or not directory or not mounts:
        return problems
    # Without the disk, all else would only be a consequence.
    if problems := list(disk_problems(directory, read_disk(host, directory))):
        return problems
    return [problem for mount in mounts for problem in mount_problems(directory, read_mount(host, mount, directory))]


def current_directory(host: Host) -> str:
    """Return the `kube_data_dir` with which the host was set up, or ""."""
    return max(unit_directory(host, mount) for mount in MOUNTS.values())


def unit_directory(host: Host, mount: Mount) -> str:
    """Return the `kube_data_dir` in the managed unit of a mount, or "" if it has no such unit."""
    text = host.read(mount.path)
    source = re.search(r"^What=(/.*)", text, re.MULTILINE)
    return os.path.dirname(source[1]) if source and text.startswith(HEADER) else ""


def was_set_up(host: Host, mount: Mount) -> bool:
    """Return whether the host has the managed unit of a mount, or only its links, which then lead nowhere."""
    if host.exists(mount.path):
        return bool(unit_directory(host, mount))
    return any(os.path.islink(host.path(link)) and not host.exists(link) for link in mount.links)


def unmounted(host: Host) -> list[str]:
    """Return the usual paths whose managed mount is not in effect, so that they are on the system disk now."""
    mount_points = {entry.mount_point for entry in _entries(host)}
    return [mount.target for mount in MOUNTS.values() if was_set_up(host, mount) and mount.target not in mount_points]


def health_problems(host: Host) -> list[DataDirProblem]:
    """Return why the mounts are not in effect, or would not be after the next boot."""
    if not (directory := current_directory(host)):
        return []
    mounts = [mount for mount in MOUNTS.values() if was_set_up(host, mount)]
    try:
        problems = find_problems(host, directory, [mount.name for mount in mounts])
    except OSError as error:
        text = f"cannot read {directory}: {error.strerror}; find the error of the disk with dmesg"
        return [DataDirProblem((directory,), text)]
    found = [
        DataDirProblem((directory,), f"{problem.found}; {problem.expected.partition('; ')[2]}") for problem in problems
    ]
    if paths := unmounted(host):
        fix = found[0].text if found else "run quorum.kube.site"
        text = f"no mount at {', '.join(paths)}, so the services cannot start; {fix}"
        return [DataDirProblem((directory, *paths), text), *found[1:]]
    for mount in mounts:
        if not all(map(host.exists, (mount.path, *mount.links))):
            text = f"{mount.unit} is missing or disabled; run quorum.kube.site before the next boot"
            found.append(DataDirProblem((mount.unit,), text))
    return found


def read_disk(host: Host, directory: str) -> Disk:
    """Return the file system of a directory, which need not exist."""
    real = _real(host, f"{directory}/containerd")  # Before the mounts are read, because it triggers an automount.
    entries = _entries(host)
    disk = _containing(entries, os.path.dirname(real))
    system = {_containing(entries, path).device for path in ("/", _real(host, "/var/lib"))}
    return Disk(
        mount_point=disk.mount_point,
        type=disk.type,
        options=disk.options,
        is_system_disk=disk.device in system,
        is_mounted_at_boot=_is_in_fstab(host, disk.mount_point) or _has_unit(host, disk.mount_point),
        lacks_ftype=disk.type == "xfs" and "ftype=0" in host.run(["xfs_info", host.path(disk.mount_point)]).stdout,
        unsafe_parent=_unsafe_parent(host, directory),
    )


def read_mount(host: Host, mount: Mount, directory: str) -> MountState:
    """Return the state of one mount from `directory`."""
    source, target = f"{directory}/{mount.name}", mount.target
    has_source = os.path.isdir(host.path(source))
    is_mount_point = any(entry.mount_point == target for entry in _entries(host))
    is_mounted = is_mount_point and has_source and os.path.samefile(host.path(source), host.path(target))
    has_other_unit = host.exists(mount.path) and not unit_directory(host, mount)
    links = [(path, _real(host, path)) for path in (source, target) if _real(host, path) != path]
    return MountState(
        mount=mount,
        was_set_up=was_set_up(host, mount),
        is_mounted=is_mounted,
        has_other_mount=(is_mount_point and not is_mounted) or has_other_unit or _is_in_fstab(host, target),
        link=links[0] if links else (),
        has_source=has_source,
        source_content=[name for name in _content(host, source) if not _outlasts_reset(mount, name)],
        # The kubelet's package has this empty file.
        target_content=[name for name in _content(host, target) if name != ".kubelet-keep"],
    )


def _outlasts_reset(mount: Mount, name: str) -> bool:
    """A reset moves the data of etcd into a hidden directory, and leaves the host's own files beside the kubelet's."""
    return name.startswith(".") or (mount == KUBELET and not is_of_kubelet(name))


def _entries(host: Host) -> list[_Entry]:
    entries = []
    # Not splitlines: pods choose the names of mount points, in which the kernel escapes only "\n" of the line breaks.
    for line in filter(None, (read_exact(host, "/proc/self/mountinfo") or "").split("\n")):
        own, file_system = (part.split(" ") for part in line.split(" - ", 1))
        options = [*own[5].split(","), *file_system[2].split(",")]
        entries.append(_Entry(own[2], own[4], file_system[0], options))
    return entries


def _containing(entries: list[_Entry], path: str) -> _Entry:
    """Return the innermost mount of a path. Of several at one mount point, the last hides the others."""
    by_mount_point = {entry.mount_point: entry for entry in entries}
    for candidate in (path, *map(str, PurePosixPath(path).parents)):
        if candidate in by_mount_point:
            return by_mount_point[candidate]
    return _Entry("", "/", "", [])


def _is_in_fstab(host: Host, mount_point: str) -> bool:
    for fields in map(str.split, host.read("/etc/fstab").splitlines()):
        if len(fields) > 2 and not fields[0].startswith("#") and os.path.normpath(fields[1]) == mount_point:
            return True
    return False


def _has_unit(host: Host, mount_point: str) -> bool:
    """systemd also has a unit for what was mounted by hand, but no file."""
    return bool(host.run(["systemctl", "show", "--value", "--property=FragmentPath", mount_point]).stdout.strip())


def _unsafe_parent(host: Host, directory: str) -> str:
    """In a directory with the sticky bit, others can create a missing subdirectory, but cannot replace one."""
    for path in filter(host.exists, (directory, *map(str, PurePosixPath(directory).parents))):
        status = os.stat(host.path(path))
        is_protected = bool(status.st_mode & stat.S_ISVTX) and path != directory
        if status.st_uid not in (0, os.geteuid()) or (status.st_mode & 0o022 and not is_protected):
            return path
    return ""


def _content(host: Host, directory: str) -> list[str]:
    return sorted(os.listdir(host.path(directory))) if os.path.isdir(host.path(directory)) else []


def _real(host: Host, path: str) -> str:
    return os.path.realpath(host.path(path)).removeprefix(host.root) or "/"
