# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the second address of the kubelet's `--node-ip` on the host."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator

from ..._base.parameters import parse_address
from ..._linux import info
from ..._linux.host import Host
from ..._net.families import Subnet, parse_subnets
from ..._net.node_addresses import choose_second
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


def virtual_addresses(host: Host) -> Iterator[Subnet]:
    """Yield the addresses that keepalived moves. The kernel does not mark them, and DHCPv6 also assigns a /128."""
    for block in re.findall(r"virtual_ipaddress\w*\s*\{([^}]*)", host.read("/etc/keepalived/keepalived.conf")):
        for word in block.split():
            if address := parse_address(word.partition("/")[0]):
                yield ipaddress.ip_network(address)
