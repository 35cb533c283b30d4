#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: vrrp_info
short_description: Get the host that holds a VIP
description:
  - Returns whether this host holds the virtual IP (VIP), whether keepalived runs, and which other hosts advertise it.
  - Captures VRRP advertisements before the host's firewall, so it detects a split brain that the firewall causes.
  - Like keepalived, ignores advertisements that have passed a router, such as those of a pod.
  - Advertisements are unicast, so run it on a host of the virtual router.
options:
  address: {type: str, required: true, description: The VIP without a prefix length.}
  interface: {type: str, required: true, description: Interface on which the advertisements arrive.}
  vrid: {type: int, required: true, description: VRRP router ID (C(virtual_router_id) in keepalived.conf).}
  routed_peers: {type: list, elements: str, default: [], description: Addresses of peers behind a router.}
  listen: {type: float, default: 0.7, description: Seconds to capture. Must exceed the advertisement interval.}
  wait: {type: int, default: 0, description: Seconds to wait until exactly one host holds the VIP.}
extends_documentation_fragment: [quorum.kube.attributes, quorum.kube.attributes.info_module]
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Verify that exactly one host holds the VIP
  quorum.kube.vrrp_info:
    address: 172.19.170.100
    interface: eth0
    vrid: 77
  register: vip
  failed_when: vip is failed or vip.problems | length > 0
"""

RETURN = r"""
holds_vip: {type: bool, returned: success, description: Whether this host holds the VIP.}
other_holders: {type: list, elements: str, returned: success, description: Addresses of other hosts that advertise it.}
service: {type: str, returned: success, description: State of the keepalived unit., sample: active}
stray: {type: bool, returned: success, description: Whether the host has a duplicate of the VIP without keepalived.}
problems: {type: list, elements: str, returned: success, description: Empty if keepalived runs and one host is active.}
"""

import ctypes
import select
import socket
import struct
import time
from collections.abc import Iterator

from ..module_utils._base.errors import InputError
from ..module_utils._base.parameters import not_addresses, parse_address
from ..module_utils._linux.host import Host
from ..module_utils._linux.info import interfaces
from ..module_utils._linux.services import Service, keepalived_stands_by
from ..module_utils._load_balancer.keepalived import VipState, active_routers, vip_problems
from ..module_utils._module import Params, Result, run
from ..module_utils._net.vrrp import PROTOCOL, Advertisement, parse_packet

ARGUMENT_SPEC = {
    "address": {"type": "str", "required": True},
    "interface": {"type": "str", "required": True},
    "vrid": {"type": "int", "required": True},
    "routed_peers": {"type": "list", "elements": "str", "default": []},
    "listen": {"type": "float", "default": 0.7},
    "wait": {"type": "int", "default": 0},
}
ETHERTYPES = {4: 0x0800, 6: 0x86DD}
PROTOCOL_OFFSETS = {4: 9, 6: 6}
SO_ATTACH_FILTER = 26
# Classic BPF, linux/filter.h.
LOAD_BYTE = 0x30
JUMP_IF_EQUAL = 0x15
RETURN_VALUE = 0x06


def capture(interface: str, ip_version: int, seconds: float, routed_peers: list[str]) -> Iterator[Advertisement]:
    """Yield the advertisements that reach the interface. A packet socket receives them before any firewall."""
    only_vrrp = (
        (LOAD_BYTE, 0, 0, PROTOCOL_OFFSETS[ip_version]),
        (JUMP_IF_EQUAL, 0, 1, PROTOCOL),
        (RETURN_VALUE, 0, 0, 0xFFFF),
        (RETURN_VALUE, 0, 0, 0),
    )
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *instruction) for instruction in only_vrrp))
    deadline = time.monotonic() + seconds
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, 0) as raw:
        raw.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, struct.pack("HP", len(only_vrrp), ctypes.addressof(code)))
        raw.bind((interface, ETHERTYPES[ip_version]))
        while (remaining := deadline - time.monotonic()) > 0 and select.select([raw], [], [], remaining)[0]:
            if advertisement := parse_packet(raw.recv(2048), ip_version, routed_peers):
                yield advertisement


def work(host: Host, params: Params) -> Result:
    vip = params["address"]
    peers = {f"routed_peers[{index}]": peer for index, peer in enumerate(params["routed_peers"])}
    if problems := not_addresses({"address": vip, **peers}):
        raise InputError(problems)

    def read_state() -> VipState:
        packets = capture(params["interface"], 6 if ":" in vip else 4, params["listen"], params["routed_peers"])
        others = active_routers(packets, params["vrid"])
        local = [parse_address(entry["address"]) for interface in interfaces() for entry in interface["addresses"]]
        holds_vip = parse_address(vip) in local
        stray = holds_vip and bool(others) and keepalived_stands_by(host)
        return VipState(Service(host, "keepalived").show().active, holds_vip, others, stray)

    state = host.poll(read_state, lambda state: not vip_problems(vip, state), params["wait"], interval=0)
    return {**state._asdict(), "problems": vip_problems(vip, state)}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
