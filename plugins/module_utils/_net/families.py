# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The IP families of a cluster: one, or both for dual stack.

Kubernetes takes a list as one text with commas. Its first entry sets the primary family (KEP-563, stable in 1.23).
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable
from typing import Union

Subnet = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]


def parse_subnets(text: str) -> tuple[Subnet, ...]:
    """Return the subnets in a text such as `10.244.0.0/16,fd00:10:244::/56`. Raise ValueError for an invalid one."""
    return tuple(ipaddress.ip_network(part.strip()) for part in text.split(",")) if text else ()


def comma_list(entries: Iterable[object]) -> str:
    """Return subnets or addresses as Kubernetes takes them."""
    return ",".join(map(str, entries))
