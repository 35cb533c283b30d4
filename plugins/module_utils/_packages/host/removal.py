# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove packages, and leave the settings that are the host's own."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Iterator, Sequence

from ..._linux import remove_files
from ..._linux.host import Host
from ..._linux.spared import sparing
from .packages import HAD_SETTINGS, PackageManager, had_settings


def remove_packages(manager: PackageManager, names: Sequence[str]) -> None:
    """Return each package to its state before the installation. dnf keeps an edited file by itself, as .rpmsave."""
    host = manager.host
    if not manager.is_apt:
        manager.output("remove", *names)
        return
    # These go first: the purge of a dependency would take them along.
    if unpurged := [name for name in names if had_settings(host, name)]:
        manager.output("remove", "--allow-change-held-packages", "-oAPT::Get::Purge=false", *unpurged)
    if purged := [name for name in names if name not in unpurged]:
        with sparing(host, "apt", {path: path for path in _edited_conffiles(host, purged)}):
            manager.output("purge", "--allow-change-held-packages", *purged)
    remove_files.work(host, {"files": [f"{HAD_SETTINGS}/{name}" for name in names], "directories": [HAD_SETTINGS]})


def _edited_conffiles(host: Host, names: Sequence[str]) -> Iterator[str]:
    listing = host.run(["dpkg-query", "--show", "--showformat=${Conffiles}\\n", *names]).stdout
    for path, checksum in re.findall(r"^ (/.*) ([0-9a-f]{32})", listing, re.MULTILINE):
        if os.path.isfile(host.path(path)):
            with open(host.path(path), "rb") as file:
                if hashlib.md5(file.read(), usedforsecurity=False).hexdigest() != checksum:
                    yield path
