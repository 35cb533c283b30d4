# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive the VRRP router ID of a cluster, and the priorities of its hosts."""

from __future__ import annotations

import hashlib
import ipaddress
import re
from collections.abc import Iterable

HIGHEST_PRIORITY = 254
SPACING = 6
SLOTS = 26


def default_vrid(cluster_name: str, address: str) -> int:
    """Derive a router ID from 1 to 255. Two clusters collide in one of 255 cases, which preflight detects."""
    canonical = ipaddress.ip_address(address).compressed
    digest = hashlib.sha256(f"{cluster_name}\n{canonical}".encode()).digest()
    return int.from_bytes(digest[:8], "big") % 255 + 1


def priorities(names: Iterable[str]) -> dict[str, int]:
    """Return a distinct priority for each host, regardless of their order.

    The number at the end of the short name selects a slot (master-1: 254, master-2: 248), or else its hash does. The
    loser of a collision gets the next unclaimed slot, so adding or removing a host affects only hosts it collides with.
    Slots are 6 apart: at an interval of 0.1 s, each host waits 2 ms longer (Skew_Time, RFC 9568 section 6.1), enough
    to receive the advertisement of the one above. The lowest still takes over within 0.06 s of the highest.
    """
    distinct = sorted(set(names), key=_digest)
    step, slots = (SPACING, SLOTS) if len(distinct) <= SLOTS else (1, HIGHEST_PRIORITY)
    if len(distinct) > slots:
        raise ValueError(f"{len(distinct)} hosts: VRRP has room for {slots} distinct priorities")
    taken: dict[int, str] = {}
    for name in distinct:
        taken.setdefault(_preferred_slot(name) % slots, name)
    for name in distinct:
        slot = _preferred_slot(name) % slots
        while taken.get(slot, name) != name:
            slot = (slot + 1) % slots
        taken[slot] = name
    return dict(sorted((name, HIGHEST_PRIORITY - slot * step) for slot, name in taken.items()))


def _digest(name: str) -> bytes:
    return hashlib.sha256(name.encode()).digest()


def _preferred_slot(name: str) -> int:
    number = re.search(r"(\d+)$", name.partition(".")[0])
    if number and int(number.group(1)) > 0:
        return int(number.group(1)) - 1
    return int.from_bytes(_digest(name)[:8], "big")
