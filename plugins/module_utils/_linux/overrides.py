# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the files and processes of a host that would keep the settings of a run from taking effect."""

from __future__ import annotations

from collections.abc import Mapping

from .._base.errors import Problem
from .._base.overrides import containerd_overrides, selections, unit_overrides
from .host import Host
from .processes import is_newer_than, read_process
from .unit_files import unit_files

CONTAINERD_CONFIG, CONTAINERD_IMPORTS = "/etc/containerd/config.toml", "/etc/containerd/conf.d"


def override_problems(host: Host, service: str, planned: Mapping[str, str]) -> list[Problem]:
    """Return the files that defeat the managed settings. `planned` has the new text of files, by path."""
    found = {path: unit_overrides(service, path, text) for path, text in unit_files(host, service).items()}
    if service == "containerd":
        managed = planned.get(CONTAINERD_CONFIG) or host.read(CONTAINERD_CONFIG)
        for path in host.glob(f"{CONTAINERD_IMPORTS}/*.toml"):
            found[path] = containerd_overrides(host.read(path), managed)
    expected = "the values of the inventory; remove it there, and set it in the inventory"
    return [
        Problem(path, f"overrides the settings of {service} with {', '.join(names)}", expected)
        for path, names in found.items()
        if names and path not in planned
    ]


def process_problems(host: Host, service: str, pid: int) -> list[Problem]:
    """Return a problem if the process has another configuration, which can have its data. So no run restarts it."""
    process = read_process(host, pid)
    if process and (names := selections(service, " ".join(process.argv))):
        expected = f"the managed configuration; run systemctl daemon-reload and systemctl restart {service}"
        return [Problem(service, f"runs with {', '.join(names)}", expected)]
    return []


def has_outdated_imports(host: Host, service: str, pid: int) -> bool:
    """Return whether containerd's conf.d has changed since its start, so that it can still have a removed override."""
    process = read_process(host, pid) if service == "containerd" else None
    paths = (CONTAINERD_IMPORTS, *host.glob(f"{CONTAINERD_IMPORTS}/*.toml"))
    return process is not None and any(is_newer_than(host, path, process) for path in paths)
