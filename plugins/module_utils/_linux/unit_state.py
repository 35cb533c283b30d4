# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which systemctl verbs make a unit run with the files on disk."""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from typing import NamedTuple

PROPERTIES = (
    "LoadState",
    "ActiveState",
    "DropInPaths",
    "FragmentPath",
    "Job",
    "SubState",
    "MainPID",
    "NeedDaemonReload",
    "NRestarts",
    "StatusText",
    "UnitFileState",
)


class File(NamedTuple):
    """A file on disk. Unlike the mtime, the ctime cannot be set by a program."""

    path: str
    content: bytes
    ctime_ns: int


class Unit(NamedTuple):
    """The state of a unit, from `systemctl show`."""

    loaded: bool
    active: str
    sub: str
    pid: int
    need_daemon_reload: bool
    enabled: bool
    status: str = ""  # set by the service itself, such as haproxy's "Reload failed!"
    paths: tuple[str, ...] = ()  # the unit file and the drop-ins that systemd has loaded
    queued: bool = False  # a start, stop or reload job is waiting or running
    restarts: int = 0  # by systemd, after the process has exited
    crashing: bool = False  # Only Service.observe and Service.watch can see that.

    @property
    def healthy(self) -> bool:
        """Whether the unit is active and reports no failure, such as a failed reload."""
        return self.active == "active" and not self.crashing and not self.failure

    @property
    def failure(self) -> str:
        """The failure that the service reports to systemd, or "". haproxy does that only in its status text."""
        return self.status if "fail" in self.status.partition(":")[0].lower() else ""

    @property
    def exited(self) -> bool:
        """Whether the process has exited. A unit that waits for its dependencies is inactive too, but has a job."""
        gone = self.active in ("failed", "inactive") and not self.queued
        return gone or self.sub in ("auto-restart", "auto-restart-queued")

    def __str__(self) -> str:
        return f"{self.active} ({self.sub})" + (f": {self.status}" if self.status else "")


def parse_unit(text: str) -> Unit:
    """Parse the output of `systemctl show`. Properties that an older systemd lacks count as unset."""
    values = dict(line.partition("=")[::2] for line in text.splitlines() if "=" in line)
    return Unit(
        loaded=values.get("LoadState") == "loaded",
        active=values.get("ActiveState", "unknown"),
        sub=values.get("SubState", "unknown"),
        pid=int(values.get("MainPID") or 0),
        need_daemon_reload=values.get("NeedDaemonReload") == "yes",
        enabled=values.get("UnitFileState") in ("enabled", "static", "alias", "indirect"),
        status=values.get("StatusText", ""),
        paths=(*values.get("FragmentPath", "").split(), *values.get("DropInPaths", "").split()),
        queued=bool(values.get("Job")),
        restarts=int(values.get("NRestarts") or 0),
    )


def fingerprint(files: Sequence[File]) -> str:
    """Return a digest that changes whenever a file is written, even if the clock jumps; "" without files.

    The ctime reveals a change that was reverted. The content reveals two changes within one clock tick.
    """
    if not files:
        return ""
    parts = [(file.path, file.ctime_ns, hashlib.sha256(file.content).hexdigest()) for file in sorted(files)]
    return hashlib.sha256(repr(parts).encode()).hexdigest()


def required_verbs(unit: Unit, on_disk: str, loaded: str, apply: str, drop_ins: Sequence[str] = ()) -> list[str]:
    """Return the systemctl verbs after which the unit is enabled and runs with the files on disk.

    `on_disk` and `loaded` are fingerprints. `loaded` is empty after a start by the package, an interrupted run or a
    failed reload. If they differ, `apply` follows, even for an activating unit, which may have read the old files.
    """
    verbs = []
    # NeedDaemonReload of systemd 252 misses a drop-in in a new directory, and a unit that overrides a packaged one.
    if unit.need_daemon_reload or not set(drop_ins) <= set(unit.paths):
        verbs.append("daemon-reload")
    if not unit.enabled:
        verbs.append("enable")
    if unit.crashing or unit.active not in ("active", "reloading"):
        verbs.append("start")
    if unit.active in ("active", "reloading", "activating") and on_disk not in ("", loaded):
        verbs.append(apply)
    return verbs
