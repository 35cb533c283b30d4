# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module remove_files: remove files, and directories that become empty."""

from __future__ import annotations

import os
import shutil

from .._base.data import Params, Result
from .binaries import is_recorded, record_path
from .host import Host


def normalize(paths: list[str]) -> list[str]:
    """Return each path once. Skip empty ones, which would mean the working directory."""
    return list(dict.fromkeys(os.path.normpath(path) for path in paths if path))


def is_directory(path: str) -> bool:
    return os.path.isdir(path) and not os.path.islink(path)


def remove_if_empty(host: Host, directory: str, removed: list[str]) -> bool:
    """Return whether the directory was removed, or would be in check mode."""
    path = host.path(directory)
    if directory in removed or not is_directory(path) or os.path.ismount(path):
        return False
    if host.check_mode:
        return all(f"{directory}/{name}" in removed for name in os.listdir(path))
    try:
        os.rmdir(path)
    except OSError:  # not empty, or a bind mount
        return False
    return True


def work(host: Host, params: Params) -> Result:
    removed = [path for path in normalize(params["files"]) if os.path.lexists(host.path(path))]
    removed += [record_path(path) for path in normalize(params["files"]) if is_recorded(host, path)]
    if not host.check_mode:
        for path in removed:
            if is_directory(host.path(path)):
                shutil.rmtree(host.path(path))
            else:
                host.remove(path)
    for directory in normalize(params["directories"]):
        if remove_if_empty(host, directory, removed):
            removed.append(directory)
    lines = "".join(f"{path}\n" for path in removed)
    return {"changed": bool(removed), "removed": removed, "diff": {"before": lines, "after": ""}}
