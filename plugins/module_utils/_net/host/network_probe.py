# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probes of the host's network: neighbors, VRRP routers and TCP ports."""

from __future__ import annotations

import errno
import select
import socket
import struct
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, suppress
from ipaddress import ip_address, ip_network
from typing import Any

from .. import neighbors, vrrp
from ..interfaces import subnets_with

Interface = Mapping[str, Any]

_REPLY_SECONDS = (0.3, 0.3, 0.4)
"""The wait after each round of requests. A request may get lost, and several hosts may reply to one."""
_BATCH_SIZE = 500  # select() and the usual limit of open files both end at 1,024 descriptors
_CONNECT_RESULTS = {0: "open", errno.ECONNREFUSED: "refused", errno.ETIMEDOUT: "timeout"}


def probe_neighbors(addresses: Sequence[str], interfaces: Sequence[Interface]) -> list[dict[str, Any]]:
    """Return the MAC addresses that reply for each address. Local and off-link addresses are not probed."""
    local = {entry["address"] for interface in interfaces for entry in interface["addresses"]}
    links = [interface for interface in interfaces if interface["up"] and interface["mac"]]
    results: list[dict[str, Any]] = []
    targets = {}
    for address in (str(ip_address(text)) for text in addresses):
        link = next((link for link in links if subnets_with(ip_network(address), link)), None)
        results.append({"address": address, "interface": link["name"] if link else "", "local": address in local})
        if link and address not in local:
            targets[address] = link
    macs = _resolve_macs(targets) if targets else {}
    return [{**result, "macs": sorted(macs.get(result["address"], ()))} for result in results]


def _resolve_macs(targets: Mapping[str, Interface]) -> dict[str, set[str]]:
    macs: dict[str, set[str]] = {}
    with ExitStack() as stack:
        sockets, socket_of = {}, {}
        for address, interface in targets.items():
            version = ip_address(address).version
            key = (interface["name"], version)
            if key not in sockets:
                sockets[key] = stack.enter_context(_arp_socket(interface) if version == 4 else _ndp_socket(interface))
            socket_of[address] = sockets[key]
        for seconds in _REPLY_SECONDS:
            for address, interface in targets.items():
                with suppress(OSError):
                    _send_request(socket_of[address], interface, address)
            for raw, data, _sender in _receive(list(sockets.values()), seconds):
                parse = neighbors.parse_arp_reply if raw.family == socket.AF_PACKET else neighbors.parse_advertisement
                if (reply := parse(data)) and socket_of.get(reply[0]) is raw:
                    macs.setdefault(reply[0], set()).add(reply[1])
    return macs


def _arp_socket(interface: Interface) -> socket.socket:
    raw = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(neighbors.ETH_P_ARP))
    raw.bind((interface["name"], neighbors.ETH_P_ARP))
    return raw


def _ndp_socket(interface: Interface) -> socket.socket:
    raw = socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6)
    raw.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_IF, interface["index"])
    raw.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
    return raw


def _send_request(raw: socket.socket, interface: Interface, address: str) -> None:
    if raw.family == socket.AF_PACKET:
        raw.send(neighbors.arp_probe(interface["mac"], address))
    else:
        destination = (neighbors.solicited_group(address), 0, 0, interface["index"])
        raw.sendto(neighbors.solicitation(interface["mac"], address), destination)


def _receive(sockets: Sequence[socket.socket], seconds: float) -> Iterator[tuple[socket.socket, bytes, Any]]:
    deadline = time.monotonic() + seconds
    while (remaining := deadline - time.monotonic()) > 0:
        for ready in select.select(sockets, [], [], remaining)[0]:
            data, sender = ready.recvfrom(65535)
            yield ready, data, sender


def listen_for_vrrp(interfaces: Sequence[Interface], seconds: float) -> list[dict[str, Any]]:
    """Return the last advertisement of each VRRP router, with the interface that received it."""
    routers = {}
    with ExitStack() as stack:
        names = {}
        for interface in interfaces:
            if interface["up"] and not interface["loopback"]:
                for family in {address["family"] for address in interface["addresses"]}:
                    names[stack.enter_context(_vrrp_socket(interface, family))] = interface["name"]
        for raw, data, sender in _receive(list(names), seconds):
            if raw.family == socket.AF_INET:
                source, payload = vrrp.ip4_payload(data)
            else:
                source, payload = sender[0].partition("%")[0], data
            if message := vrrp.parse_advertisement(payload, source):
                router = {**message._asdict(), "interface": names[raw], "addresses": list(message.addresses)}
                routers[names[raw], source, message.vrid] = router
    return [routers[key] for key in sorted(routers)]


def _vrrp_socket(interface: Interface, family: str) -> socket.socket:
    raw = socket.socket(socket.AF_INET if family == "ipv4" else socket.AF_INET6, socket.SOCK_RAW, vrrp.PROTOCOL)
    raw.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, interface["name"].encode() + b"\0")
    with suppress(OSError):  # Without multicast, the socket still receives unicast advertisements.
        if family == "ipv4":
            request = struct.pack("=4s4si", socket.inet_aton(vrrp.GROUPS[4]), bytes(4), interface["index"])
            raw.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, request)
        else:
            request = socket.inet_pton(socket.AF_INET6, vrrp.GROUPS[6]) + struct.pack("=I", interface["index"])
            raw.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, request)
    return raw


def probe_ports(targets: Sequence[Mapping[str, Any]], seconds: float) -> list[dict[str, Any]]:
    """Return each target with its `result`: open, refused, timeout or unreachable. Each batch waits for `seconds`."""
    batches = (targets[start : start + _BATCH_SIZE] for start in range(0, len(targets), _BATCH_SIZE))
    return [result for batch in batches for result in _connect(batch, seconds)]


def _connect(targets: Sequence[Mapping[str, Any]], seconds: float) -> list[dict[str, Any]]:
    codes = [errno.ETIMEDOUT] * len(targets)
    with ExitStack() as stack:
        pending = {}
        for index, target in enumerate(targets):
            family = socket.AF_INET if ip_address(target["address"]).version == 4 else socket.AF_INET6
            client = stack.enter_context(socket.socket(family, socket.SOCK_STREAM))
            client.setblocking(False)
            code = client.connect_ex((target["address"], target["port"]))
            if code == errno.EINPROGRESS:
                pending[client] = index
            else:
                codes[index] = code
        deadline = time.monotonic() + seconds
        while pending and (remaining := deadline - time.monotonic()) > 0:
            for client in select.select([], list(pending), [], remaining)[1]:
                codes[pending.pop(client)] = client.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
                client.close()
    return [{**target, "result": _CONNECT_RESULTS.get(code, "unreachable")} for target, code in zip(targets, codes)]


def disconnected(connections: Sequence[Mapping[str, Any]], ssh_ports: Sequence[int], seconds: float) -> list[str]:
    """Return the addresses of a `probe_ports` result that respond on no port, not even SSH, which firewalls allow."""

    def silent(results: Sequence[Mapping[str, Any]]) -> list[str]:
        responding = {entry["address"] for entry in results if entry["result"] in ("open", "refused")}
        return sorted({entry["address"] for entry in results} - responding)

    targets = [{"address": address, "port": port} for address in silent(connections) for port in ssh_ports]
    return silent(probe_ports(targets, seconds))
