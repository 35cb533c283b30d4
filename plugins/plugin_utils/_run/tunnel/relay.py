# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An HTTP proxy on loopback that carries each connection to one API server, in an SSH session to its node.

A script on the node copies the bytes, so sshd need not allow forwarding. It sees only the client's TLS records.
The proxy is a thread, and ssh and the script end with their input. So nothing outlives the process, even after SIGKILL.
"""

from __future__ import annotations

import base64
import secrets
import subprocess
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any, cast

_CONNECTED = b"quorum.kube: connected\n"
_BUFFER_BYTES = 65536

SCRIPT = f"""
import os, select, socket, sys
server = socket.create_connection((sys.argv[1], int(sys.argv[2])), 10)
server.settimeout(None)
server.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
os.write(1, {_CONNECTED!r})
targets = {{0: server.fileno(), server.fileno(): 1}}
while True:
    for source in select.select(list(targets), [], [])[0]:
        data = os.read(source, {_BUFFER_BYTES})
        if not data:
            sys.exit()
        while data:
            data = data[os.write(targets[source], data):]
"""
"""Connects its input and output to the address and the port in its arguments. Like `ssh -W`."""


@contextmanager
def serve(command: Sequence[str | bytes], node: str) -> Iterator[str]:
    """Yield the URL of the proxy, with its password. `command` runs `SCRIPT` on the node, once for each connection."""
    with _Proxy(command, node) as proxy:
        threading.Thread(target=proxy.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield f"http://{proxy.login}@127.0.0.1:{proxy.server_address[1]}"
        finally:
            proxy.shutdown()
            for session in proxy.sessions:  # Clients keep idle connections.
                session.kill()  # OpenSSH 9.2 can miss a SIGTERM that arrives while it closes a channel.
                session.wait()


class _Proxy(ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 128

    def __init__(self, command: Sequence[str | bytes], node: str) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.command, self.node = command, node
        self.login = f"tunnel:{secrets.token_hex(16)}"  # Every user of the controller can connect to the port.
        self.sessions: list[subprocess.Popen[bytes]] = []


class _Handler(BaseHTTPRequestHandler):
    """Ignores the target of the request: the node's API server stands in for the API endpoint."""

    timeout = 60  # ssh makes the shared socket nonblocking, which Python expects only of one with a timeout.
    disable_nagle_algorithm = True

    def handle(self) -> None:
        with suppress(OSError):  # The client has left.
            super().handle()

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
        pass

    def do_CONNECT(self) -> None:
        proxy = cast("_Proxy", self.server)
        expected = b"Basic " + base64.b64encode(proxy.login.encode())
        if not secrets.compare_digest(expected, self.headers.get("Proxy-Authorization", "").encode()):
            self.send_error(HTTPStatus.PROXY_AUTHENTICATION_REQUIRED)
            return
        with subprocess.Popen(  # noqa: S603
            proxy.command, stdin=self.connection, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        ) as session:
            proxy.sessions.append(session)
            output: Any = session.stdout  # a BufferedReader, whose read1 the type IO lacks
            # The login shell can print other text first.
            if not any(line.endswith(_CONNECTED) for line in output):
                self.send_error(HTTPStatus.BAD_GATEWAY, f"no SSH session to the API server of {proxy.node!a}")
                return
            self.send_response_only(HTTPStatus.OK)
            self.end_headers()
            while data := output.read1(_BUFFER_BYTES):
                self.connection.sendall(data)
