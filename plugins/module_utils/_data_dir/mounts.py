# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bind mounts of `kube_data_dir`: their systemd units, and what prevents them.

The programs keep their usual paths, because CSI drivers and monitoring agents expect these.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from .._base.change_classes import never
from .._base.errors import Problem

VARIABLE = "kube_data_dir"
CHANGE = never("no run moves the data of a node", "run remove_node with kube_reset_images=true, and add the node again")
HEADER = "# Managed by quorum.kube (kube_data_dir)."
UNIT_DIR = "/etc/systemd/system"
# containerd's overlay mounts and etcd's fsync need a local file system, and emptyDir volumes inherit its options.
_TYPES = ("btrfs", "ext4", "xfs")
_HARMFUL_OPTIONS = ("noexec", "ro")


class Mount(NamedTuple):
    """The directory /var/lib/`name`. Its `services` do not start without the mount."""

    name: str
    mode: int
    services: tuple[str, ...]

    @property
    def target(self) -> str:
        """The usual path, which becomes the mount point."""
        return f"/var/lib/{self.name}"

    @property
    def unit(self) -> str:
        """The name that systemd requires for the unit of this mount point."""
        return f"var-lib-{self.name}.mount"

    @property
    def path(self) -> str:
        """The file of the unit."""
        return f"{UNIT_DIR}/{self.unit}"

    @property
    def links(self) -> list[str]:
        """The links that `systemctl enable` creates. If the unit file is lost, they still stop the services."""
        directories = ["multi-user.target.wants", *(f"{service}.requires" for service in self.services)]
        return [f"{UNIT_DIR}/{directory}/{self.unit}" for directory in directories]


CONTAINERD = Mount("containerd", 0o711, ("containerd.service",))
ETCD = Mount("etcd", 0o700, ("etcd.service", "kubelet.service"))  # The kubelet runs a stacked member.
KUBELET = Mount("kubelet", 0o700, ("kubelet.service",))
MOUNTS = {mount.name: mount for mount in (CONTAINERD, ETCD, KUBELET)}


class DataDirProblem(NamedTuple):
    """A line of `status` with its fix, and the paths or units that it is about."""

    subjects: tuple[str, ...]
    text: str


class Disk(NamedTuple):
    """The file system that has a directory, or would get it."""

    mount_point: str
    type: str
    options: Sequence[str]
    is_system_disk: bool  # It also has / or /var/lib.
    is_mounted_at_boot: bool
    lacks_ftype: bool  # XFS only
    unsafe_parent: str  # a directory on the way in which another user than root can replace the data


class MountState(NamedTuple):
    """What a host has for one mount. The source is its subdirectory of `kube_data_dir`."""

    mount: Mount
    was_set_up: bool  # The managed unit or one of its links exists.
    is_mounted: bool  # The target shows the source.
    has_other_mount: bool  # now, or at the next boot
    link: tuple[str, ...]  # the source or the target, and its real path, if it passes through a symbolic link
    has_source: bool
    source_content: Sequence[str]
    target_content: Sequence[str]


def unit_text(mount: Mount, directory: str, mount_point: str) -> str:
    """Return the unit that mounts a subdirectory of `directory`, which is on the disk at `mount_point`."""
    source, services = f"{directory}/{mount.name}", " ".join(mount.services)
    return f"""\
{HEADER}
[Unit]
Description=Data of {mount.name} in {source}
RequiresMountsFor={source}
# Without the disk, systemd would create the source on the system disk. On a new disk, it would create an empty one.
AssertPathIsMountPoint={mount_point}
AssertPathIsDirectory={source}
Before={services}

[Mount]
What={source}
Where={mount.target}
Type=none
# nofail: the boot does not wait for the disk.
# private,shared: the volumes of pods propagate to containers, but do not appear a second time below the source.
Options=bind,nofail,private,shared

[Install]
WantedBy=multi-user.target
RequiredBy={services}
"""


def change_problems(directory: str, current: str) -> Iterator[Problem]:
    """Yield a problem if the host has its mounts from `current`, and the inventory has another directory or none."""
    if current and current != directory:
        expected = f"{current}, because {CHANGE.subject}; restore it, or {CHANGE.note}"
        yield Problem(VARIABLE, directory or "not set", expected)


def disk_problems(directory: str, disk: Disk) -> Iterator[Problem]:
    """Yield why the file system cannot take the data."""
    place = f"{directory} is on {disk.mount_point}"
    if disk.is_system_disk:
        yield Problem(VARIABLE, f"{directory} is on the system disk", "a directory on another disk; mount that disk")
        return
    if disk.type not in _TYPES:
        yield Problem(VARIABLE, f"{place}, which is {disk.type}", f"one of {', '.join(_TYPES)}; use another disk")
        return
    if disk.lacks_ftype:
        expected = "ftype=1, which overlayfs needs; format the disk with mkfs.xfs -n ftype=1"
        yield Problem(VARIABLE, f"{place}, which is XFS with ftype=0", expected)
    for option in _HARMFUL_OPTIONS:
        if option in disk.options:
            expected = "a file system on which pods can write and run programs; mount it without that option"
            yield Problem(VARIABLE, f"{place}, which is mounted with {option}", expected)
    if not disk.is_mounted_at_boot:
        expected = "a disk that the next boot mounts; add it to /etc/fstab"
        yield Problem(VARIABLE, f"{place}, which is not in /etc/fstab and has no mount unit", expected)
    if path := disk.unsafe_parent:
        expected = f"a directory that only root can change; run chown root {path} and chmod go-w {path}"
        yield Problem(VARIABLE, f"another user than root can replace what is in {path}", expected)


def mount_problems(directory: str, state: MountState) -> Iterator[Problem]:
    """Yield why the mount would hide data, bring back obsolete data, or stand in for lost data."""
    mount, source = state.mount, f"{directory}/{state.mount.name}"
    if state.link:
        expected = "a path without symbolic links; use the real path, or replace the link with a directory"
        yield Problem(VARIABLE, "{} leads to {}".format(*state.link), expected)
    elif state.has_other_mount:
        expected = f"no other mount there; remove that mount, or do not set {VARIABLE} for this host"
        yield Problem(VARIABLE, f"{mount.target} has a mount that is not from {source}", expected)
    elif state.is_mounted:
        return
    elif state.target_content:
        fix = f"on a node, {CHANGE.note}; on another host, stop {mount.name} and move the data (see docs/systems.md)"
        found = f"a mount would hide {_some(state.target_content)} in {mount.target}"
        yield Problem(VARIABLE, found, f"an empty directory, because {CHANGE.subject}; {fix}")
    elif state.was_set_up and not state.has_source:
        expected = "the disk with the data; mount it, or if it is lost, run remove_node and add the node again"
        yield Problem(VARIABLE, f"{source} is missing", expected)
    # Images can be used again. The keys of a kubelet and the data of a member belong to their former cluster.
    elif not state.was_set_up and state.source_content and mount != CONTAINERD:
        found = f"{source} contains {_some(state.source_content)} from an earlier installation"
        yield Problem(VARIABLE, found, "an empty directory; move it aside")


def _some(names: Sequence[str]) -> str:
    return ", ".join([*names[:3], "..."] if len(names) > 3 else names)
