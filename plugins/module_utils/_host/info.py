# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads this host: interfaces, listeners, clock, name service. Changes nothing."""

from __future__ import annotations

import contextlib
import ctypes
import os
import platform
import re
import socket
import struct
import threading
from typing import Any, Optional

from .._net import host_facts, netlink
from .._net.listeners import Listener, listeners
from .._net.vrrp import is_configured
from .host import Host

_SET_UP = {
    "external_lb": "quorum-kube-lb-*.service",
    "haproxy": "haproxy.service.d/quorum-kube.conf",
    "keepalived": "keepalived.service.d/quorum-kube.conf",
}
_ROUTER = "/etc/keepalived/keepalived.conf"
_WAY_BY_NAME = "# BEGIN quorum.kube external_lb"
_UNSYNCHRONISED = 0x40
_CLOCK_ERROR = 5
_STATUS_OFFSET = 5 * ctypes.sizeof(ctypes.c_long)


def set_up(host: Host) -> list[str]:
    """The roles of the endpoint that have something on the host; one way of external_lb is in /etc/hosts alone."""
    by_name = _WAY_BY_NAME in host.read("/etc/hosts")
    return [
        name
        for name, files in _SET_UP.items()
        if host.glob(f"/etc/systemd/system/{files}") or (by_name and name == "external_lb")
    ]


def runs_router(host: Host, vrid: int, address: str) -> bool:
    """Whether keepalived runs here, set up by this collection as that virtual router with that address."""
    ours = "keepalived" in set_up(host) and is_configured(host.read(_ROUTER), vrid, address)
    return ours and host.run(["systemctl", "is-active", "--quiet", "keepalived"])[0] == 0


def system(host: Host) -> dict[str, Any]:
    """The distribution, Python, memory and processors, and what kubelet asks of a host."""
    return {
        "os": host_facts.os_release(host.read("/etc/os-release") or host.read("/usr/lib/os-release")),
        "python": platform.python_version(),
        "memory_bytes": host_facts.memory_bytes(host.read("/proc/meminfo")),
        "processors": len(os.sched_getaffinity(0)),
        "swap": len(host.read("/proc/swaps").splitlines()) > 1,
        "cgroup": host_facts.cgroup_version(host.read("/proc/mounts")),
        "cgroup_controllers": host.read("/sys/fs/cgroup/cgroup.controllers").split(),
    }


def sshd(host: Host) -> Optional[dict[str, Any]]:
    """What the running configuration says of root; None without sshd, or without the right to read its keys."""
    program = host.which("sshd", prefer=["/usr/sbin", "/usr/local/sbin"])
    if program is None or os.geteuid() != 0:
        return None
    code, text, dummy = host.run([program, "-T", "-C", "user=root,host=localhost,addr=127.0.0.1"])
    return host_facts.sshd_settings(text) if code == 0 else None


def interfaces() -> list[dict[str, Any]]:
    """All interfaces with their addresses, asked of the kernel."""
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, 0) as kernel:
        kernel.settimeout(5)
        return netlink.interfaces(*(_dump(kernel, kind) for kind in (netlink.DUMP_LINKS, netlink.DUMP_ADDRESSES)))


def _dump(kernel: socket.socket, kind: int) -> bytes:
    kernel.send(netlink.dump_request(kind))
    parts = b""
    while True:
        part = kernel.recv(1 << 17)
        parts += part
        if netlink.is_last(part):
            return parts


def listening(host: Host) -> list[dict[str, Any]]:
    """Every waiting socket, with its process where this user may see it."""
    found = _waiting(host)
    owners = _owners(host, {listener.inode for listener in found})
    # Such as kubeadm's, which tries a port by taking it for a moment.
    closed = {listener for listener in found if listener.inode not in owners} - _waiting(host)
    sockets = []
    for protocol, address, port, inode in sorted(found - closed, key=lambda one: (one.protocol, one.port, one.address)):
        pid = owners.get(inode)
        process = host.read(f"/proc/{pid}/comm").strip() if pid else ""
        sockets.append({"protocol": protocol, "address": address, "port": port, "process": process, "pid": pid})
    return sockets


def _waiting(host: Host) -> set[Listener]:
    return {
        listener
        for protocol in ("tcp", "udp")
        for table in (protocol, f"{protocol}6")
        for listener in listeners(protocol, host.read(f"/proc/net/{table}"))
    }


def _owners(host: Host, inodes: set[int]) -> dict[int, int]:
    """The process that holds each socket: the one with the lowest number, which is the oldest in general."""
    found: dict[int, int] = {}
    for pid in sorted(int(name) for name in os.listdir(host.path("/proc")) if name.isdecimal()):
        try:
            entries = os.listdir(host.path(f"/proc/{pid}/fd"))
        except OSError:
            continue
        for entry in entries:
            try:
                target = os.readlink(host.path(f"/proc/{pid}/fd/{entry}"))
            except OSError:
                continue
            held = re.fullmatch(r"socket:\[(\d+)\]", target)
            if held and int(held.group(1)) in inodes:
                found.setdefault(int(held.group(1)), pid)
    return found


def clock_synchronised() -> Optional[bool]:
    """Whether the kernel's clock follows a time source (man 2 adjtimex); None when the kernel does not say."""
    state = ctypes.create_string_buffer(512)
    try:
        answer = ctypes.CDLL(None).adjtimex(state)
    except (AttributeError, OSError):
        return None
    if answer < 0:
        return None
    status = struct.unpack_from("=i", state.raw, _STATUS_OFFSET)[0]
    return answer != _CLOCK_ERROR and not status & _UNSYNCHRONISED


def resolved(names: list[str], seconds: float) -> dict[str, Optional[list[str]]]:
    """The addresses of each name as programs of this host see them; None when no answer comes in time."""
    found: dict[str, Optional[list[str]]] = dict.fromkeys(names)

    def resolve(name: str) -> None:
        addresses: set[str] = set()
        with contextlib.suppress(OSError, UnicodeError):
            addresses = {str(entry[4][0]) for entry in socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)}
        found[name] = sorted(addresses)

    threads = [threading.Thread(target=resolve, args=(name,), daemon=True) for name in found]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(seconds)
    return dict(found)


def cloud_init_texts(host: Host) -> list[str]:
    """cloud-init's configuration in the order in which it is read; a later file wins."""
    return [host.read(path) for path in ("/etc/cloud/cloud.cfg", *host.glob("/etc/cloud/cloud.cfg.d/*.cfg"))]
