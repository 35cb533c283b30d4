# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the addresses and numbers in module options."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from typing import Union

from .errors import Problem

PORTS = (1, 65535)


def not_addresses(texts: Mapping[str, str]) -> list[Problem]:
    """Return a problem for each text that is not an IP address."""
    invalid = [place for place, text in texts.items() if not parse_address(text)]
    return [Problem(place, repr(texts[place]), "an IPv4 or IPv6 address") for place in invalid]


def out_of_range(values: Mapping[str, float], ranges: Mapping[str, tuple[float, float]]) -> list[Problem]:
    """Return a problem for each value outside its range."""
    return [
        Problem(place, str(values[place]), f"a number from {low} to {high}")
        for place, (low, high) in ranges.items()
        if not low <= values[place] <= high
    ]


def parse_address(text: str) -> Union[ipaddress.IPv4Address, ipaddress.IPv6Address, None]:
    """Return the IP address, or None if the text is not one."""
    try:
        return ipaddress.ip_address(text)
    except ValueError:
        return None
