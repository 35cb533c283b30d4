# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Format addresses and names for URLs."""

from __future__ import annotations


def bracketed(host: str) -> str:
    """Return the name or address, in brackets if it is IPv6 (RFC 3986, section 3.2.2)."""
    return f"[{host}]" if ":" in host else host


def host_port(host: str, port: int) -> str:
    return f"{bracketed(host)}:{port}"


def url(scheme: str, host: str, port: int) -> str:
    return f"{scheme}://{host_port(host, port)}"
