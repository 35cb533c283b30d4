# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record the packages that a role installs, in a directory with one file per package."""

from __future__ import annotations

import os
import re

from .host import Host

# The contents of the record's files.
REQUESTED = "installed by quorum.kube\n"
DEPENDENCY = "came along\n"
# By default, apt keeps packages that are only suggested, such as perl for debconf.
AUTOREMOVE = ["--option", "APT::AutoRemove::SuggestsImportant=false", "--autoremove", "remove"]


def uses_apt(host: Host) -> bool:
    """Return whether the host uses apt and can therefore purge packages."""
    return host.which("apt-get") is not None


def simulate_apt(host: Host, arguments: list[str], pattern: str) -> set[str]:
    """Return the matches in a dry run of apt-get; none if it is missing or fails, which the real run reports."""
    result = host.run(["apt-get", "--simulate", *arguments], env={"LC_ALL": "C"})
    return set() if result.rc else set(re.findall(pattern, result.stdout, re.MULTILINE))


def removable_packages(host: Host, directory: str) -> list[str]:
    """Return the recorded packages, except dependencies that are now needed or marked as manual."""
    reasons = {os.path.basename(path): host.read(path) for path in host.glob(f"{directory}/*")}
    requested = [name for name, reason in reasons.items() if reason == REQUESTED]
    unneeded = simulate_apt(host, [*AUTOREMOVE, *requested], r"^Remv ([^\s:]+)") if requested else set()
    return sorted({*requested, *unneeded.intersection(reasons)})


def package_of(host: Host, path: str) -> str:
    """Return the name of the package that owns a file, or ""."""
    if uses_apt(host):
        return host.run(["dpkg-query", "--search", path]).stdout.partition(":")[0]
    result = host.run(["rpm", "--query", "--queryformat=%{NAME}", "--file", path])
    return "" if result.rc else result.stdout
