# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ports and URLs of etcd members."""

from __future__ import annotations

from .._base.urls import url

CLIENT_PORT = 2379
PEER_PORT = 2380
METRICS_PORT = 2381


def client_url(address: str) -> str:
    return url("https", address, CLIENT_PORT)


def peer_url(address: str) -> str:
    return url("https", address, PEER_PORT)
