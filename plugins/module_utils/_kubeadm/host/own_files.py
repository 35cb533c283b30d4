# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the host's own files among those that `kubeadm reset` erases."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator

from ..._base.errors import InputError, Problem
from ..._base.kubelet_directory import KUBELET_DIR
from ..._linux.files import read_exact
from ..._linux.host import Host
from ..._linux.originals import changed_by_owner
from ..._linux.remove_files import is_directory
from ..cluster_files import ERASED_DIRECTORIES, is_of_cluster
from ..paths import API_MANIFEST, MANIFESTS, PKI
from ..static_pods import parse_flags
from .cluster_state import is_adopted, supplied_etcd_files

_NOT_WORTH_NAMING = (".kubelet-keep", "lost+found")


def own_files(host: Host) -> dict[str, str]:
    """Return each of the host's own files and directories, and its path after the reset. A mount counts as empty."""
    mounts, supplied = _mount_points(host), supplied_etcd_files(host)
    encryption_keys = dict(parse_flags(host.read(API_MANIFEST))).get("encryption-provider-config")

    def walk(directory: str) -> Iterator[str]:
        for name in sorted(os.listdir(host.path(directory))):
            path = f"{directory}/{name}"
            if path == encryption_keys or (is_of_cluster(path) and path not in supplied):
                continue
            is_mount = _real(host, path) in mounts
            if is_directory(host.path(path)):
                if path != f"{PKI}/etcd":
                    yield path
                yield from () if is_mount else walk(path)
            elif not is_mount and (os.path.islink(host.path(path)) or os.path.isfile(host.path(path))):
                yield path

    tops = (directory for directory in ERASED_DIRECTORIES if os.path.isdir(host.path(directory)))
    return {path: _path_after_reset(host, path) for directory in tops for path in walk(directory)}


def staying_files(host: Host) -> list[str]:
    """Return what a plan names as the host's own. A directory stands for its content."""
    paths = set(own_files(host).values())
    tops = [path for path in paths if os.path.dirname(path) not in paths and not path.endswith(_NOT_WORTH_NAMING)]
    return sorted([*tops, *changed_by_owner(host)])


def refuse_mounts(host: Host) -> None:
    """Raise InputError if kubeadm would erase the content of a mount. It unmounts only those of the kubelet."""
    tops = tuple(f"{_real(host, directory + '/')}/" for directory in ERASED_DIRECTORIES if directory != KUBELET_DIR)
    if mounts := sorted(path for path in _mount_points(host) if path.startswith(tops)):
        expected = "no mount there, because kubeadm reset erases its files; unmount it, and repeat the run"
        raise InputError([Problem(path, "a mount point", expected) for path in mounts])


def _path_after_reset(host: Host, path: str) -> str:
    """The system pods of an adopted cluster, such as kube-vip, must not start in the next. The kubelet skips a dot."""
    directory, name = os.path.split(path)
    is_system_pod = directory == MANIFESTS and re.search(r"namespace\W+kube-system\b", host.read(path))
    return f"{directory}/.{name}" if is_system_pod and is_adopted(host) and not name.startswith(".") else path


def _mount_points(host: Host) -> Collection[str]:
    """`os.path.ismount` misses a bind mount. The kernel writes a space as \\040 (proc_pid_mountinfo(5))."""
    lines = filter(None, (read_exact(host, "/proc/self/mountinfo") or "").split("\n"))
    return {re.sub(r"\\([0-7]{3})", lambda code: chr(int(code[1], 8)), line.split(" ")[4]) for line in lines}


def _real(host: Host, path: str) -> str:
    """Resolve the links above the last slash."""
    directory, name = os.path.split(path)
    return f"{os.path.realpath(host.path(directory)).removeprefix(host.root)}/{name}".rstrip("/")
