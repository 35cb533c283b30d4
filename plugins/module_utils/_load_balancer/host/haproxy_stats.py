# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module haproxy_info: get the state of the servers behind haproxy."""

from __future__ import annotations

import socket
from typing import Optional

from ..._base.data import Params, Result
from ..._linux.host import Host
from ..haproxy import Server, isolation, parse_servers


def read_servers(path: str) -> Optional[list[Server]]:
    """Return the servers of all backends, or None if haproxy is not running."""
    text = ask(path, "show stat")
    return None if text is None else parse_servers(text)


def ask(path: str, command: str) -> Optional[str]:
    """Return the answer of the socket at `path`, or None if haproxy is not running."""
    try:
        with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as connection:
            connection.settimeout(5)
            connection.connect(path)
            connection.sendall(f"{command}\n".encode())
            return b"".join(iter(lambda: connection.recv(65536), b"")).decode()
    except (FileNotFoundError, ConnectionRefusedError):
        return None


def work(host: Host, params: Params) -> Result:
    def selected(server: Server) -> bool:
        return not params["backends"] or server.backend in params["backends"]

    def is_settled(servers: Optional[list[Server]]) -> bool:
        if servers is None:
            return False
        # One slow check marks a new server as down, and it can be the only API server.
        return all(server.checked for server in servers if selected(server)) and not isolation(servers)

    servers = host.poll(lambda: read_servers(host.path(params["socket"])), is_settled, params["wait"], interval=0.2)
    return {
        "running": servers is not None,
        "isolation": isolation(servers or []),
        "servers": [{**server._asdict(), "up": server.up} for server in servers or [] if selected(server)],
    }
