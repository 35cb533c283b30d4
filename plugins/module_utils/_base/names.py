# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate hostnames and IP addresses."""

from __future__ import annotations

import ipaddress
import re
from typing import Optional, Union

Address = Union[ipaddress.IPv4Address, ipaddress.IPv6Address]

NAME_RULE = "labels of lowercase letters, digits and '-', joined by '.', at most 253 characters (RFC 1123)"

_LABEL = re.compile(r"[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\Z")


def is_host_name(text: str) -> bool:
    """Return whether `text` is an RFC 1123 subdomain, like a node name, and cannot be read as an address."""
    labels = text.split(".")
    return len(text) <= 253 and all(map(_LABEL.match, labels)) and not labels[-1].isdigit()


def parse_address(text: str) -> Optional[Address]:
    """Return the address, or None if it is invalid or has a zone, which other hosts cannot use."""
    try:
        return ipaddress.ip_address(text) if "%" not in text else None
    except ValueError:
        return None
