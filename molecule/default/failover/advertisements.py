"""Record which VRRP router is active, from the traffic on the lab's bridge."""

from __future__ import annotations

import ctypes
import ipaddress
import socket
import struct
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import combinations, groupby, product
from typing import NamedTuple

from ansible_collections.quorum.kube.plugins.module_utils._load_balancer.host.vrrp import ETHERTYPES, PROTOCOL_OFFSETS
from ansible_collections.quorum.kube.plugins.module_utils._net.vrrp import PROTOCOL, parse_packet

EVERYTHING = 0x0003
ATTACH_FILTER = 26
Network = ipaddress.IPv4Network | ipaddress.IPv6Network


class Advertisement(NamedTuple):
    """Only an active host sends these. The priority 0 means that it gives up the VIP (RFC 5798, 5.2.4)."""

    time: float
    source: str
    priority: int


class Advertisements:
    """All advertisements of a network, in the order of their arrival."""

    def __init__(self, network: Network, interval: float) -> None:
        self.network = network
        self.interval = interval
        self.seen: list[Advertisement] = []

    def listen(self, done: threading.Event) -> None:
        version = self.network.version
        # The kernel's packet filter (linux/filter.h): 128 bytes of what is IP of this version and has VRRP's number.
        steps = (
            (0x28, 0, 0, 0xFFFFF000),
            (0x15, 0, 3, ETHERTYPES[version]),
            (0x30, 0, 0, PROTOCOL_OFFSETS[version]),
            (0x15, 0, 1, PROTOCOL),
            (0x06, 0, 0, 128),
            (0x06, 0, 0, 0),
        )
        code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
        # A bridge hands on what comes in before others see it, unless they ask for everything.
        with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(EVERYTHING)) as raw:
            raw.setsockopt(socket.SOL_SOCKET, ATTACH_FILTER, struct.pack("HP", len(steps), ctypes.addressof(code)))
            raw.settimeout(0.1)
            while not done.is_set():
                try:
                    result = parse_packet(raw.recv(128), version)
                except TimeoutError:
                    continue
                if result and ipaddress.ip_address(result.source) in self.network:
                    self.note(Advertisement(time.monotonic(), result.source, result.priority))

    def note(self, new: Advertisement) -> None:
        """Save an advertisement, unless it is a copy: each one goes to every peer, through several interfaces."""
        if not any(old[1:] == new[1:] and new.time - old.time < self.interval / 2 for old in self.seen[-3:]):
            self.seen.append(new)

    def claims(self, start: int) -> list[tuple[str, int]]:
        """Return the senders since that index of `seen`, each with its number of advertisements in a row."""
        sources = [each.source for each in self.seen[start:] if each.priority]
        return [(source, len(list(row))) for source, row in groupby(sources)]

    def overlap(self) -> float:
        """Return the longest time in seconds during which two hosts were active."""
        spans: dict[str, list[list[float]]] = {}
        for now, source, _priority in (each for each in self.seen if each.priority):
            own = spans.setdefault(source, [])
            if not own or now - own[-1][1] > 3 * self.interval:
                own.append([now, now])
            own[-1][1] = now
        pairs = combinations(spans.values(), 2)
        result = (min(one[1], other[1]) - max(one[0], other[0]) for both in pairs for one, other in product(*both))
        return max((0.0, *result))

    @contextmanager
    def capture(self) -> Iterator[None]:
        """Capture while the block runs."""
        done = threading.Event()
        thread = threading.Thread(target=self.listen, args=(done,))
        thread.start()
        try:
            yield
        finally:
            done.set()
            thread.join()
