# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what the roles haproxy and keepalived back up, restore and remove."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from posixpath import dirname
from typing import Any

STATE_DIR = "/var/lib/quorum.kube"


class Installation:
    """A service from a distribution package. `marker` is a file that only the role writes; by default, the drop-in."""

    def __init__(self, exists: Callable[[str], bool], service: str, binary: str, config: str, marker: str = "") -> None:
        self.config = config
        self.backup = f"{config}.before-quorum.kube"
        self.drop_in = f"/etc/systemd/system/{service}.service.d/quorum-kube.conf"
        self.marker = marker or self.drop_in
        self.fingerprint = f"{STATE_DIR}/{service}.taken"
        self.package_record = f"{STATE_DIR}/{service}.installed"
        self.installed = exists(binary)
        self.has_backup = exists(self.backup)
        self.owns_package = exists(self.package_record)
        # One of the three exists from the role's first change on, so an interrupted run counts too.
        self.managed = self.has_backup or self.owns_package or exists(self.marker)
        self.needs_backup = exists(config) and not self.managed

    def install_plan(self, check_mode: bool) -> dict[str, Any]:
        """Return the steps before the configuration. In check mode, a blank host has no binary to validate it."""
        return {
            "installed": self.installed,
            "configurable": self.installed or not check_mode,
            "back_up_to": self.backup if self.needs_backup else None,
            "package_record": self.package_record,
            "drop_in": self.drop_in,
        }

    def uninstall_plan(self, packages: Sequence[str], files: Sequence[str]) -> dict[str, Any]:
        """Return the steps that restore the host. `packages` and `files` are those that the role has added."""
        config = [] if self.has_backup else [self.config]
        # These go last, so that an interrupted uninstall can be repeated.
        markers = [self.marker, self.package_record, self.backup]
        return {
            "installed": self.installed,
            "managed": self.managed,
            "packages": list(packages),
            "package_record": self.package_record,
            "restore_from": self.backup if self.has_backup else None,
            "service": "removed" if self.owns_package else "restarted" if self.has_backup else "stopped",
            "files": [*config, *files, self.fingerprint, self.drop_in, *markers],
            "directories": [dirname(self.drop_in), STATE_DIR, *([dirname(self.config)] if packages else [])],
        }
