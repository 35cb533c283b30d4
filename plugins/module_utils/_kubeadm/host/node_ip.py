# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the second address of the kubelet's `--node-ip`, and check that the host has the cluster's IP families."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator
from typing import Optional

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.parameters import parse_address
from ..._linux import info
from ..._linux.host import Host
from ..._linux.router_advertisements import ifupdown_problems
from ..._net.families import Subnet, parse_subnets
from ..._net.host.endpoint import has_route
from ..._net.node_addresses import choose_second
from ..field_classes import REJOIN
from ..paths import KUBELET_FLAGS
from ..registration import joined_second_address


def second_address(host: Host, address: str, declared: str, pod_subnet: str, service_subnet: str) -> str:
    """Return the address in the second family, or "" with one family. Raise InputError if the user must choose."""
    pods = parse_subnets(pod_subnet)
    if len(pods) < 2:
        return ""
    if declared:
        return declared
    excluded = [*pods, *parse_subnets(service_subnet), *virtual_addresses(host)]
    current = joined_second_address(host.read(KUBELET_FLAGS))
    return choose_second(info.interfaces(), pods[1].version, address, current, excluded)


def inspect_families(host: Host, node: Params, is_joined: bool) -> Result:
    """Return for preflight the `problems`, the `second_address`, and whether its Service subnet `lacks_route`.

    `node` has the arguments of `second_address`. A node that has joined keeps its `--node-ip`.
    """
    pods, services = parse_subnets(node["pod_subnet"]), parse_subnets(node["service_subnet"])
    if is_joined:
        current = joined_second_address(host.read(KUBELET_FLAGS)) if len(pods) > 1 else ""
        return {"problems": list(_joined_problems(current, node["declared"])), "second_address": current}
    problems: list[Problem] = []
    if any(subnet.version == 6 for subnet in pods):
        if disabled := _ipv6_disabled(host):
            return {"problems": [disabled]}
        problems += ifupdown_problems(host)
    try:
        second = second_address(host, **node)
    except InputError as error:
        return {"problems": [*problems, *error.problems]}
    lacks_route = not all(has_route(str(subnet[1])) for subnet in services[1:])
    return {"problems": problems, "second_address": second, "lacks_route": lacks_route}


def _joined_problems(current: str, declared: str) -> Iterator[Problem]:
    if not (address := parse_address(current)):
        return
    if declared and parse_address(declared) != address:
        expected = f"{current} as the second address, because the node has it; restore it, or {REJOIN}"
        yield Problem("kube_node_ip", declared, expected)
    elif not declared and is_lost(current):  # The check address-on-host reports a declared one.
        found = f"the kubelet's --node-ip has {current}, but no interface does"
        yield Problem(
            "kube_node_ip",
            found,
            "that address on the host; restore it, or see docs/pod_network.md#change-the-second-address",
        )


def is_lost(address: str) -> bool:
    """Return whether no interface has the address. A route lookup would miss a secondary IPv4 address."""
    assigned = (entry["address"] for interface in info.interfaces() for entry in interface["addresses"])
    return parse_address(address) not in map(parse_address, assigned)


def _ipv6_disabled(host: Host) -> Optional[Problem]:
    """The bridge and the tunnel of a pod network are new interfaces, so they get the value of `default`."""
    value = host.read("/proc/sys/net/ipv6/conf/default/disable_ipv6").strip()
    if value == "0":
        return None
    if value:
        found, fix = "net.ipv6.conf.default.disable_ipv6 is 1", "set it and that of all to 0, also in /etc/sysctl.d"
    else:
        found, fix = "the kernel has no IPv6", "remove ipv6.disable=1 from its command line, and reboot"
    return Problem("kube_pod_subnet", found, f"IPv6 on each node; {fix}")


def virtual_addresses(host: Host) -> Iterator[Subnet]:
    """Yield the addresses that keepalived moves. The kernel does not mark them, and DHCPv6 also assigns a /128."""
    for block in re.findall(r"virtual_ipaddress\w*\s*\{([^}]*)", host.read("/etc/keepalived/keepalived.conf")):
        for word in block.split():
            if address := parse_address(word.partition("/")[0]):
                yield ipaddress.ip_network(address)
