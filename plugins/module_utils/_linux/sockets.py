# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The listening sockets of the host, with their processes."""

from __future__ import annotations

import contextlib
import os
import re
from operator import attrgetter
from typing import Any

from .._net.listeners import Listener, listeners
from .host import Host


def listening(host: Host) -> list[dict[str, Any]]:
    """Return all listening sockets, each with its process if the current user may see it."""
    found = _read_listeners(host)
    owners = _socket_owners(host, {listener.inode for listener in found})
    # Drop sockets that have closed in the meantime: kubeadm tests a port by binding it briefly.
    closed = {listener for listener in found if listener.inode not in owners} - _read_listeners(host)
    sockets = []
    for protocol, address, port, inode in sorted(found - closed, key=attrgetter("protocol", "port", "address")):
        pid = owners.get(inode)
        process = host.read(f"/proc/{pid}/comm").strip() if pid else ""
        sockets.append({"protocol": protocol, "address": address, "port": port, "process": process, "pid": pid})
    return sockets


def _read_listeners(host: Host) -> set[Listener]:
    return {
        listener
        for protocol in ("tcp", "udp")
        for table in (protocol, f"{protocol}6")
        for listener in listeners(protocol, host.read(f"/proc/net/{table}"))
    }


def _socket_owners(host: Host, inodes: set[int]) -> dict[int, int]:
    """Return the lowest PID that has each socket open, which is usually the parent process."""
    found: dict[int, int] = {}
    for pid in sorted(int(name) for name in os.listdir(host.path("/proc")) if name.isdecimal()):
        for descriptor in host.glob(f"/proc/{pid}/fd/*"):
            with contextlib.suppress(OSError):
                match = re.fullmatch(r"socket:\[(\d+)\]", os.readlink(host.path(descriptor)))
                if match and int(match[1]) in inodes:
                    found.setdefault(int(match[1]), pid)
    return found
