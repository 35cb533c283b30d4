# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module vrrp_info: get the host that holds a VIP."""

from __future__ import annotations

import ctypes
import select
import socket
import struct
import time
from collections.abc import Iterator

from ..._base.data import Params, Result
from ..._base.errors import InputError
from ..._base.parameters import not_addresses, parse_address
from ..._linux.host import Host
from ..._linux.info import interfaces
from ..._linux.services import Service, keepalived_stands_by
from ..._net.vrrp import PROTOCOL, Advertisement, parse_packet
from ..keepalived import VipState, active_routers, vip_problems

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


def vip_state(host: Host, vip: str, other_holders: list[str]) -> VipState:
    """Return the state of the VIP, given the other hosts that advertise it."""
    local = [parse_address(entry["address"]) for interface in interfaces() for entry in interface["addresses"]]
    holds_vip = parse_address(vip) in local
    stray = holds_vip and bool(other_holders) and keepalived_stands_by(host)
    return VipState(Service(host, "keepalived").show().active, holds_vip, other_holders, stray)


def work(host: Host, params: Params) -> Result:
    vip = params["address"]
    peers = {f"routed_peers[{index}]": peer for index, peer in enumerate(params["routed_peers"])}
    if problems := not_addresses({"address": vip, **peers}):
        raise InputError(problems)

    def read_state() -> VipState:
        packets = capture(params["interface"], 6 if ":" in vip else 4, params["listen"], params["routed_peers"])
        return vip_state(host, vip, active_routers(packets, params["vrid"]))

    state = host.poll(read_state, lambda state: not vip_problems(vip, state), params["wait"], interval=0)
    return {**state._asdict(), "problems": vip_problems(vip, state)}
