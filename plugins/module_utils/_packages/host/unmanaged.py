# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find a running service with an unmanaged configuration, before a role replaces it."""

from __future__ import annotations

import hashlib
import re

from ..._base.errors import Problem
from ..._linux.host import Host
from ..._linux.services import Service
from .packages import package_of, uses_apt

_MAX_PARTS = 8


def unmanaged_problems(host: Host, role: str, service: str, config: str, parts: str) -> list[Problem]:
    """Return a problem if the service runs with a file that is not the unedited one of a package.

    Args:
        host: A host on which the role has not managed the file yet.
        role: The name that `kube_replace_unmanaged` takes.
        service: The systemd unit.
        config: The path of the file.
        parts: A pattern for the lines that the message names as lost. Its groups are their text.
    """
    if not host.exists(config) or Service(host, service).show().active in ("", "inactive", "failed"):
        return []
    if _is_unedited(host, config):
        return []
    matches = re.finditer(parts, host.read(config), re.MULTILINE)
    lost = list(dict.fromkeys(" ".join("".join(match.groups("")).split()) for match in matches))
    if len(lost) > _MAX_PARTS:
        lost[_MAX_PARTS:] = [f"and {len(lost) - _MAX_PARTS} more"]
    found = f"{service} runs with an unmanaged configuration, and would lose {', '.join(lost) or 'its settings'}"
    return [replacement_problem(config, found, role)]


def replacement_problem(place: str, found: str, role: str) -> Problem:
    """Return the problem with the variables that consent: that of the playbooks, and that of the role."""
    fix = (
        f"use another host, or add {role} to kube_replace_unmanaged (in your own playbook: "
        f"{role}_replace_unmanaged: true), which keeps a copy for reset and uninstall"
    )
    return Problem(place, found, f"a service that nothing else uses; {fix}")


def _is_unedited(host: Host, path: str) -> bool:
    package = package_of(host, path)
    if not package:
        return False
    if not uses_apt(host):
        # Each line has a file that differs, and a 5 if its content does (rpm(8), "Verify options").
        lines = host.run(["rpm", "--verify", "--nodeps", "--noscripts", package]).stdout.splitlines()
        return not any(line.endswith(f" {path}") and "5" in line.split()[0] for line in lines)
    with open(host.path(path), "rb") as file:
        checksum = hashlib.md5(file.read(), usedforsecurity=False).hexdigest()
    return f"{path} {checksum}" in host.run(["dpkg-query", "--show", "--showformat=${Conffiles}", package]).stdout
