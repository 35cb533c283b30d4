# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Configure a VRRP instance, and check that exactly one host holds its virtual IP (VIP)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.errors import InputError, Problem
from .._base.parameters import not_addresses
from .._net.vrrp import Advertisement
from .priorities import default_vrid, priorities

STRAY_VIP = "keepalived does not claim it, so it was added by hand or left by a crash"
STRAY_VIP_FIX = "remove it there with ip address del"


def vrrp_instance(
    hosts: Sequence[Mapping[str, str]], hostname: str, vip: str, vrid: str, cluster: str
) -> dict[str, Any]:
    """Return the VRRP settings of one host; an empty `vrid` is derived. Raise InputError with all problems."""
    addresses = {host["name"]: host["address"] for host in hosts}
    found = ", ".join(f"{host['name']} {host['address']}" for host in hosts) or "empty"
    problems = not_addresses({"keepalived_virtual_address": vip})
    if hostname not in addresses or len(addresses) < len(hosts):
        problems.append(Problem("keepalived_hosts", found, f"{hostname} and all other hosts, each name once"))
    usable = {host["address"] for host in hosts if (":" in host["address"]) == (":" in vip)} - {vip}
    if len(usable) < len(hosts):
        problems.append(Problem("keepalived_hosts", found, "distinct addresses of the VIP's family, but not the VIP"))
    if vrid and not (vrid.isdecimal() and 1 <= int(vrid) <= 255):
        problems.append(Problem("keepalived_vrid", vrid, "a number from 1 to 255"))
    if problems:
        raise InputError(problems)
    return {
        "vrid": int(vrid) if vrid else default_vrid(cluster, vip),
        "priority": priorities(addresses)[hostname],
        "source": addresses[hostname],
        "peers": [address for name, address in addresses.items() if name != hostname],
    }


class Instance(NamedTuple):
    """A VRRP instance in a managed configuration. `body` is the text between its braces."""

    address: str
    vrid: int
    peers: list[str]
    body: str

    @property
    def interface(self) -> str:
        """The interface that gets the VIP."""
        return "".join(re.findall(r"^ +interface (\S+)", self.body, re.MULTILINE)[:1])

    @property
    def advert_seconds(self) -> float:
        """The interval of the advertisements. keepalived's default is 1."""
        match = re.search(r"advert_int (\d*\.?\d+)", self.body)
        return float(match[1]) if match else 1

    @property
    def routed_peers(self) -> list[str]:
        """The peers in other subnets, whose packets can have any TTL."""
        return re.findall(r"(\S+) min_ttl 1 ", self.body)


def configured_instances(config: str) -> list[Instance]:
    """Return the instances of a configuration that the role has written."""
    instances = []
    for body in re.findall(r"^vrrp_instance \S+ \{\n(.*?)\n\}", config, re.MULTILINE | re.DOTALL):
        vip, vrid = re.search(r"virtual_ipaddress \{\s+([^\s/]+)", body), re.search(r"virtual_router_id (\d+)", body)
        peers = re.findall(r"^ +(\S+)", body.partition("unicast_peer {")[2].partition("}")[0], re.MULTILINE)
        if vip and vrid:
            instances.append(Instance(vip[1], int(vrid[1]), peers, body))
    return instances


class VipState(NamedTuple):
    """The VIP as seen from one host. `service` is the ActiveState of keepalived."""

    service: str
    holds_vip: bool
    other_holders: list[str]
    stray: bool = False  # the host has the VIP, but not from keepalived


def active_routers(advertisements: Iterable[Advertisement], vrid: int) -> list[str]:
    """Return the senders that hold the VIP. Priority 0 means that a sender has stopped (RFC 9568 section 5.2.4)."""
    return sorted({packet.source for packet in advertisements if packet.vrid == vrid and packet.priority > 0})


def vip_problems(vip: str, state: VipState) -> list[str]:
    """Return messages with the likely cause, unless keepalived runs and exactly one host holds the VIP."""
    problems = [] if state.service == "active" else [f"keepalived is {state.service} (expected active)"]
    others, blocked = " and ".join(state.other_holders), "IP protocol 112 blocked"
    if state.stray:
        problems.append(f"{vip} is on this host, but {STRAY_VIP}; {STRAY_VIP_FIX}")
    elif state.holds_vip and others:
        problems.append(f"{vip} is held here and also by {others}: is {blocked} between them?")
    elif len(state.other_holders) > 1:
        problems.append(f"{vip} is held by {others} at once: is {blocked} between them?")
    elif not state.holds_vip and not others:
        problems.append(f"no host advertises {vip}: haproxy's /healthz fails on all, or {blocked} on the way here")
    return problems
