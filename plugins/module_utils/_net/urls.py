# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Addresses and names as they stand in URLs."""

from __future__ import annotations


def bracketed(place: str) -> str:
    """A name or an address; one of IPv6 stands in brackets (RFC 3986, section 3.2.2)."""
    return f"[{place}]" if ":" in place else place


def host_port(place: str, port: int) -> str:
    return f"{bracketed(place)}:{port}"


def url(scheme: str, place: str, port: int) -> str:
    return f"{scheme}://{host_port(place, port)}"
