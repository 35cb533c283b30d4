# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether the role installs and configures crictl.

A node works without it. So a source that lacks it must neither stop a run, nor give each later run work to do.
"""

from __future__ import annotations

from typing import Optional

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._downloads.host.artifacts import check_archive, host_archive
from ..._downloads.mirrors import Downloads
from ..._linux.binaries import is_altered, is_recorded
from ..._linux.host import Host
from ..._packages.host.packages import PackageManager
from .runtime import read_version

BINARY = "/usr/local/bin/crictl"
CONFIG = "/etc/crictl.yaml"
PACKAGE = "cri-tools"
_HEADER = "# Managed by quorum.kube. To keep your own changes, remove this line.\n"


def crictl_plan(host: Host, params: Params, socket: str) -> Result:
    """Return what container_runtime_info reports about crictl. Raise InputError for an invalid version or checksum."""
    is_due = bool(params["crictl"]) and _is_due(host, params["crictl"]["version"])
    problem = _source_problem(host, params) if is_due else None
    own_files = [BINARY] if is_recorded(host, BINARY) else []
    current, wanted = host.read(CONFIG), f"{_HEADER}runtime-endpoint: unix://{socket}\n"
    if current.startswith(_HEADER):
        own_files.append(CONFIG)
    may_write = bool(params["crictl"]) and (CONFIG in own_files or not host.exists(CONFIG))
    return {
        "installs_crictl": is_due and problem is None,
        "crictl_problem": str(problem or ""),
        "crictl_config": wanted if may_write and current != wanted else "",
        "crictl_files": own_files,
    }


def _is_due(host: Host, version: str) -> bool:
    """Return whether the host has no crictl, or the role's own one is outdated or altered."""
    if is_recorded(host, BINARY) and host.exists(BINARY):
        return is_altered(host, BINARY) or read_version(host, BINARY, "--version") != version
    return not (host.exists(BINARY) or host.which("crictl"))


def _source_problem(host: Host, params: Params) -> Optional[Problem]:
    """Return why the source cannot provide crictl."""
    crictl, downloads = params["crictl"], Downloads.from_option(params["downloads"])
    archive = host_archive("crictl", crictl["version"], crictl["checksum"])
    if params["source"] == "local":
        exists = host.exists(crictl["file"]) if crictl["on_controller"] is None else crictl["on_controller"]
        return None if exists else Problem(crictl["file"], "missing", "a file; quorum.kube.bundle downloads it")
    try:
        if params["source"] == "urls":
            check_archive(host, downloads, archive)
            return None
        manager = PackageManager(host, downloads)
        if not manager.missing([PACKAGE]):
            return Problem(PACKAGE, "installed without crictl", "a complete package; install it again")
        manager.check([PACKAGE])
    except InputError as error:
        return error.problems[0]
    return None
