# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry the host's own files past a program that erases them, such as `kubeadm reset`."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import PurePosixPath

from .host import TEMP_PREFIX, Host
from .installation import STATE_DIR
from .remove_files import is_directory


def copy_exactly(host: Host, source: str, target: str) -> None:
    """Copy a file or a symbolic link, with its owner, mode, times and SELinux label. Only a whole copy has the name."""
    partial = os.path.join(os.path.dirname(target), f"{TEMP_PREFIX}copy")
    host.remove(partial)
    shutil.copyfile(host.path(source), host.path(partial), follow_symlinks=False)
    _copy_attributes(host.path(source), host.path(partial))
    os.replace(host.path(partial), host.path(target))


@contextmanager
def sparing(host: Host, program: str, paths: Mapping[str, str]) -> Iterator[None]:
    """Copy each path, and bring it back to its value if the block erases it. A directory's content needs own entries.

    The copies outlast an interrupted run, and the next one brings them back.
    """
    store = f"{STATE_DIR}/{program}.spared"
    if paths:
        os.makedirs(host.path(STATE_DIR), mode=0o755, exist_ok=True)
        os.makedirs(host.path(store), mode=0o700, exist_ok=True)
        for source, target in paths.items():
            _transfer(host, "", source, store, target)
        host.run(["sync", "--file-system", host.path(store)], check=True)
    try:
        yield
    finally:
        bring_back(host, program)


def bring_back(host: Host, program: str) -> None:
    """Restore the spared files that are missing, and then delete all copies."""
    store = f"{STATE_DIR}/{program}.spared"
    if not host.exists(store):
        return
    for directory, directories, files in os.walk(host.path(store)):
        for name in (*directories, *files):
            path = f"{directory}/{name}".removeprefix(host.path(store))
            if not (name.startswith(TEMP_PREFIX) or os.path.lexists(host.path(path))):
                _transfer(host, store, path, "", path)
    host.run(["sync"], check=True)
    shutil.rmtree(host.path(store))


def _transfer(host: Host, source_root: str, source: str, target_root: str, target: str) -> None:
    """Copy one entry between two trees, and each directory above it that is missing."""
    directories = [str(parent) for parent in reversed(PurePosixPath(source).parents)]
    is_file = not is_directory(host.path(source_root + source))
    for directory in directories if is_file else [*directories, source]:
        if not host.exists(target_root + directory):
            os.mkdir(host.path(target_root + directory), 0o700)
            _copy_attributes(os.path.realpath(host.path(source_root + directory)), host.path(target_root + directory))
    if is_file:
        copy_exactly(host, source_root + source, target_root + target)


def _copy_attributes(source: str, target: str) -> None:
    stat = os.lstat(source)
    os.lchown(target, stat.st_uid, stat.st_gid)
    shutil.copystat(source, target, follow_symlinks=False)
