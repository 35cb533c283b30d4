# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read-only queries of the host: system, interfaces, clock and name resolution."""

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

from .._net import netlink
from .._net.vrrp import is_configured
from . import host_facts, swap
from .distribution import read_release
from .host import Host

_ROLE_UNIT_FILES = {
    "external_lb": "quorum-kube-lb-*.service",
    "haproxy": "haproxy.service.d/quorum-kube.conf",
    "keepalived": "keepalived.service.d/quorum-kube.conf",
}
_KEEPALIVED_CONFIG = "/etc/keepalived/keepalived.conf"
_EXTERNAL_LB_MARKER = "# BEGIN quorum.kube external_lb"
_FIB_RULE = "table ip quorum_kube_test { chain test { fib daddr type local accept; }; }"
_STA_UNSYNC = 0x40
_TIME_ERROR = 5
_TIMEX_STATUS_OFFSET = 5 * ctypes.sizeof(ctypes.c_long)


def installed_roles(host: Host) -> list[str]:
    """Return the load balancer roles with files on the host. One method of external_lb only edits /etc/hosts."""
    has_hosts_block = _EXTERNAL_LB_MARKER in host.read("/etc/hosts")
    return [
        name
        for name, files in _ROLE_UNIT_FILES.items()
        if host.glob(f"/etc/systemd/system/{files}") or (has_hosts_block and name == "external_lb")
    ]


def runs_router(host: Host, vrid: int, address: str) -> bool:
    """Return whether a managed keepalived runs with this router ID and VIP."""
    configured = "keepalived" in installed_roles(host) and is_configured(host.read(_KEEPALIVED_CONFIG), vrid, address)
    return configured and host.run(["systemctl", "is-active", "--quiet", "keepalived"]).rc == 0


def system(host: Host) -> dict[str, Any]:
    """Return the distribution, Python version, memory, processors, swap and cgroups."""
    return {
        "os": read_release(host),
        "python": platform.python_version(),
        "memory_bytes": host_facts.memory_bytes(host.read("/proc/meminfo")),
        "processors": len(os.sched_getaffinity(0)),
        "swap": swap.is_on(host),
        "swap_at_boot": swap.at_boot(host),
        "swap_excess_bytes": swap.excess_bytes(host),
        "nftables_flush": _nftables_flush(host),
        "nftables_lacks_fib": _nftables_lacks_fib(host),
        "cgroup": host_facts.cgroup_version(host.read("/proc/mounts")),
        "cgroup_controllers": host.read("/sys/fs/cgroup/cgroup.controllers").split(),
        "fapolicyd": _fapolicyd_enforces(host),
        "fips": host.read("/proc/sys/crypto/fips_enabled").strip() == "1",
        "needrestart": host.exists("/etc/needrestart/needrestart.conf"),
    }


def _fapolicyd_enforces(host: Host) -> bool:
    """An enabled service counts, because it would stop the node at the next boot."""
    config = host.read("/etc/fapolicyd/fapolicyd.conf")
    if not config or re.search(r"^\s*permissive\s*=\s*1", config, re.MULTILINE):
        return False
    return any(host.run(["systemctl", verb, "--quiet", "fapolicyd"]).rc == 0 for verb in ("is-active", "is-enabled"))


def _nftables_flush(host: Host) -> bool:
    enabled = host.glob("/etc/systemd/system/*.wants/nftables.service")
    config = host.read("/etc/nftables.conf") or host.read("/etc/sysconfig/nftables.conf")
    return bool(enabled and re.search(r"^\s*flush\s+ruleset", config, re.MULTILINE))


def _nftables_lacks_fib(host: Host) -> bool:
    """Test an expression that kube-proxy uses (pkg/proxy/nftables/proxier.go). `--check` loads no rule."""
    error = host.run(["nft", "--check", _FIB_RULE], timeout=10).error
    return bool(re.search("Could not process rule: (No such file|Operation not supported)", error))


def sshd(host: Host) -> Optional[dict[str, Any]]:
    """Return sshd's effective settings for root, or None without sshd or root privileges."""
    binary = host.which("sshd", prefer=["/usr/sbin", "/usr/local/sbin"])
    if binary is None or os.geteuid() != 0:
        return None
    result = host.run([binary, "-T", "-C", "user=root,host=localhost,addr=127.0.0.1"])
    return host_facts.sshd_settings(result.stdout) if result.rc == 0 else None


def interfaces() -> list[dict[str, Any]]:
    """Return all network interfaces with their addresses."""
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


def clock_synchronized() -> Optional[bool]:
    """Return whether the kernel clock is synchronized (man 2 adjtimex), or None if that is unknown."""
    timex = ctypes.create_string_buffer(512)
    try:
        clock_state = ctypes.CDLL(None).adjtimex(timex)
    except (AttributeError, OSError):
        return None
    if clock_state < 0:
        return None
    status = struct.unpack_from("=i", timex.raw, _TIMEX_STATUS_OFFSET)[0]
    return clock_state != _TIME_ERROR and not status & _STA_UNSYNC


def resolve_names(names: list[str], seconds: float) -> dict[str, Optional[list[str]]]:
    """Return the addresses of each name, or None for a name whose lookup times out."""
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


def cloud_init_configs(host: Host) -> list[str]:
    """Return the contents of cloud-init's configuration files, in the order in which it reads them."""
    return [host.read(path) for path in ("/etc/cloud/cloud.cfg", *host.glob("/etc/cloud/cloud.cfg.d/*.cfg"))]
