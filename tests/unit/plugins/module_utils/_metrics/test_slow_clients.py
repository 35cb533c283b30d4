# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service on port 10280 and clients without a token, over real connections."""

from __future__ import annotations

import select
import socket
import threading
from contextlib import ExitStack, suppress

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._metrics.host import server
from ansible_collections.quorum.kube.plugins.module_utils._metrics.metrics import token_checksum

START, END = b"GET /metrics HTTP/1.0\r\n", b"Authorization: Bearer token\r\n\r\n"


@pytest.fixture(name="connect")
def running_server(tmp_path, monkeypatch):
    """Yield a function that connects from an address, and sends the start of a request."""
    monkeypatch.setattr(server, "REQUEST_SECONDS", 600)
    settings = {"address": "127.0.0.1", "port": 0, "token_checksum": token_checksum("token"), "vip": ""}
    with server.Server(settings, str(tmp_path / "none")) as service, ExitStack() as stack:
        threading.Thread(target=service.serve_forever, args=(0.01,), daemon=True).start()
        stack.callback(service.shutdown)

        def connect(address="127.0.0.1"):
            connection = stack.enter_context(socket.create_connection(service.server_address, 60, (address, 0)))
            connection.sendall(START)
            return connection

        yield connect


def is_served(connection, rest=END):
    with suppress(ConnectionError):
        connection.sendall(rest)
        return connection.recv(100).startswith(b"HTTP/1.0 200")
    return False


def test_slow_clients_displace_only_their_own_oldest_connections(connect):
    other = connect("127.0.0.2")
    slow = [connect() for _number in range(130)]

    assert is_served(connect())
    assert is_served(other)
    assert [False] * 115 + [True] * 15 == [is_served(connection) for connection in slow]


def test_many_addresses_cannot_use_up_the_threads(connect):
    slow = [connect(f"127.0.1.{number}") for number in range(1, 131)]

    assert is_served(connect())
    assert [False] * 67 + [True] * 63 == [is_served(connection) for connection in slow]


def test_a_byte_now_and_then_does_not_extend_the_deadline(connect, monkeypatch):
    monkeypatch.setattr(server, "REQUEST_SECONDS", 0.5)
    connection = connect()
    with suppress(ConnectionError):
        for _attempt in range(1200):
            if select.select([connection], [], [], 0.05)[0]:
                break
            connection.sendall(b"x")

    assert not is_served(connection, b": y\r\n" + END)


def test_long_headers_cannot_fill_the_memory(connect):
    assert not is_served(connect(), b"Padding: " + b"x" * server.MAX_REQUEST_BYTES + b"\r\n" + END)
