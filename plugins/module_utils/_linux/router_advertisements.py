# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the interfaces whose IPv6 routes end when the host starts to forward.

With accept_ra=1, Linux then deletes the default route and ignores further router advertisements. With 2, it does
neither (Documentation/networking/ip-sysctl.rst; `rt6_purge_dflt_routers` in net/ipv6/route.c).
systemd-networkd, NetworkManager and dhcpcd set it to 0 and process the advertisements themselves.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator

from .._base.errors import Problem
from .host import Host

_RTF_ADDRCONF = 0x40000  # include/uapi/linux/ipv6_route.h
_IFUPDOWN = "/etc/network/interfaces"
_STANZA = re.compile(r"^[ \t]*(?=(?:iface|mapping|auto|allow-\S+|source|source-directory)\s)", re.MULTILINE)


def accept_ra(host: Host, interface: str) -> str:
    """Return the value of that sysctl, or "" if the interface does not exist."""
    return host.read(f"/proc/sys/net/ipv6/conf/{interface}/accept_ra").strip()


def advertised_interfaces(host: Host) -> list[str]:
    """Return the interfaces on which the kernel itself has learned a route from a router advertisement."""
    routes = (line.split() for line in host.read("/proc/net/ipv6_route").splitlines())
    names = {name for *dummy, flags, name in routes if int(flags, 16) & _RTF_ADDRCONF}
    return sorted(name for name in names if accept_ra(host, name) in ("1", "2"))


def ifupdown_problems(host: Host) -> Iterator[Problem]:
    """Yield the stanzas that set accept_ra=1 at each boot, after sysctl.d. `inet6 dhcp` does so by default."""
    if not host.which("ifup"):
        return
    interfaces = advertised_interfaces(host)
    for path, stanza in _stanzas(host, _IFUPDOWN):
        words = stanza.split()
        if words[0] != "iface" or words[2:3] != ["inet6"] or words[1] not in interfaces:
            continue
        values = re.findall(r"accept[_-]ra[ \t=]+(\d)", stanza)
        if "2" not in values and ("1" in values or (not values and words[3:4] == ["dhcp"])):
            found = f"{' '.join(words[:4])} sets accept_ra to 1, so a node loses its IPv6 routes at the next boot"
            yield Problem(path, found, "accept_ra 2, because a node forwards; add the line `accept_ra 2` to the stanza")


def _stanzas(host: Host, path: str, depth: int = 3) -> Iterator[tuple[str, str]]:
    """Yield each stanza with its file, also those of included files (interfaces(5))."""
    for stanza in _STANZA.split(re.sub(r"(?m)^\s*#.*", "", host.read(path)))[1:]:
        keyword, *patterns = stanza.split()
        if not keyword.startswith("source"):
            yield path, stanza
        elif depth and patterns:
            pattern = os.path.join(os.path.dirname(path), patterns[0])
            for included in host.glob(pattern if keyword == "source" else f"{pattern}/*"):
                yield from _stanzas(host, included, depth - 1)
