# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the processes of a host, including those of its pods (proc(5))."""

from __future__ import annotations

import os
import re
from typing import NamedTuple, Optional

from .host import Host


class Process(NamedTuple):
    """A process. `started` is in seconds since the epoch."""

    pid: int
    argv: list[str]
    started: float

    @property
    def flags(self) -> dict[str, str]:
        """The arguments of the form --name=value."""
        return dict(word[2:].partition("=")[::2] for word in self.argv if word.startswith("--"))


def read_process(host: Host, pid: int) -> Optional[Process]:
    """Return a process, or None if it has ended or belongs to the kernel."""
    fields = host.read(f"/proc/{pid}/stat").rpartition(") ")[2].split()
    argv = host.read(f"/proc/{pid}/cmdline").split("\0")
    if not (fields and argv[0]):
        return None
    age = float(host.read("/proc/uptime").split()[0]) - int(fields[19]) / os.sysconf("SC_CLK_TCK")
    return Process(pid, argv, host.clock.time() - age)


def is_newer_than(host: Host, path: str, process: Process) -> bool:
    """Return whether a file has changed since a process started. A time in the future proves nothing."""
    return host.exists(path) and process.started + 1 < os.path.getmtime(host.path(path)) <= host.clock.time()


def find_processes(host: Host, name: str) -> list[Process]:
    """Return the processes of a program. The kernel cuts its name to 15 characters."""
    pids = (int(path.split("/")[2]) for path in host.glob("/proc/[0-9]*/comm") if host.read(path).strip() == name)
    return [process for pid in pids if (process := read_process(host, pid))]


def find_host_processes(host: Host, name: str) -> list[Process]:
    """Return those processes of a program that run in no pod. A pod can give its own any name, or run Docker."""

    def is_in_a_pod(process: Process) -> bool:  # NSpid has one ID for each PID namespace that the process is in.
        return bool(re.search(r"^NSpid:\s+\d+\s+\d", host.read(f"/proc/{process.pid}/status"), re.MULTILINE))

    return [process for process in find_processes(host, name) if not is_in_a_pod(process)]
