# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service that serves a host's metrics to the holder of the token. It runs without privileges.

It needs neither the API nor etcd, so it still responds when they are down.
"""

from __future__ import annotations

import json
import os
import re
import socket
import sys
import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler
from io import BytesIO
from pathlib import Path
from socketserver import ThreadingTCPServer
from typing import Any

from ..._base.data import Params
from ..._net.host.endpoint import is_local
from ..metrics import Gauge, exposition, is_authorized

COLLECTED = "/run/quorum-kube-metrics.prom"
REQUEST_SECONDS = 10
MAX_REQUEST_BYTES = 16384
# Connections that have not sent their request yet. Each has a thread, and the unit has TasksMax=128.
MAX_WAITING, MAX_WAITING_PER_CLIENT = 64, 16


class Server(ThreadingTCPServer):
    """`settings` are those that the module host_metrics writes."""

    allow_reuse_address = daemon_threads = True
    request_queue_size = MAX_WAITING

    def __init__(self, settings: Params, collected: str = COLLECTED) -> None:
        self.settings, self.collected = settings, Path(collected)
        self.address_family = socket.AF_INET6 if ":" in settings["address"] else socket.AF_INET
        self._waiting: dict[socket.socket, str] = {}  # the address of each client, oldest connection first
        self._lock = threading.Lock()
        super().__init__((settings["address"], settings["port"]), _Handler)

    def process_request(self, request: Any, client_address: Any) -> None:
        """At a limit, close the oldest connection that waits.

        To refuse the new one would lock out a Prometheus that shares its address with the attacker, as pods do.
        """
        with self._lock:
            own = [connection for connection, address in self._waiting.items() if address == client_address[0]]
            if len(own) >= MAX_WAITING_PER_CLIENT:
                self._disconnect(own[0])
            elif len(self._waiting) >= MAX_WAITING:
                self._disconnect(next(iter(self._waiting)))
            self._waiting[request] = client_address[0]
        super().process_request(request, client_address)

    def _disconnect(self, connection: socket.socket) -> None:
        del self._waiting[connection]
        with suppress(OSError):
            connection.shutdown(socket.SHUT_RDWR)  # This ends its thread, which closes it.

    def receive(self, connection: socket.socket) -> bytes:
        """Return the request line and the headers, or b"" if they are incomplete, late or too long. Raise OSError."""
        request, deadline = b"", time.monotonic() + REQUEST_SECONDS
        try:
            while not re.search(rb"\n\r?\n", request):
                remaining = deadline - time.monotonic()
                if remaining <= 0 or len(request) >= MAX_REQUEST_BYTES:
                    return b""
                connection.settimeout(remaining)
                if not (data := connection.recv(MAX_REQUEST_BYTES - len(request))):
                    return b""
                request += data
            return request
        finally:
            with self._lock:
                self._waiting.pop(connection, None)

    def respond(self, path: str, authorization: str) -> tuple[int, bytes]:
        """Return the status and the body. Nothing of a request reaches a component."""
        if not is_authorized(authorization, self.settings["token_checksum"]):
            return 401, b"expected the header Authorization: Bearer kube_metrics_token\n"
        if path == "/metrics":
            return 200, self._own_metrics().encode()
        port = {f"/metrics/{name}": port for name, port in self.settings["components"].items()}.get(path)
        if port is None:
            return 404, b"not found\n"
        try:
            with closing(HTTPConnection("localhost", port, timeout=9)) as connection:
                connection.request("GET", "/metrics")
                response = connection.getresponse()
                return (200, response.read()) if response.status == 200 else (502, b"status %d\n" % response.status)
        except (HTTPException, OSError) as error:
            return 502, f"localhost:{port}: {error}\n".encode()

    def _own_metrics(self) -> str:
        vip = self.settings["vip"]
        text = exposition([Gauge("vip_held", "Whether this host holds the VIP.", {"": is_local(vip)} if vip else {})])
        with suppress(FileNotFoundError):
            text += self.collected.read_text(encoding="utf-8")
        return text

    def handle_error(self, request: Any, client_address: Any) -> None:
        """A client must not be able to fill the journal by closing its connections."""
        if not isinstance(sys.exc_info()[1], (OSError, RuntimeError)):  # RuntimeError: the limit of threads
            super().handle_error(request, client_address)


class _Handler(BaseHTTPRequestHandler):
    server: Server
    timeout = 10  # to send the response

    def setup(self) -> None:
        """The base class limits only the time of each read, so one byte now and then would keep a thread forever."""
        request = self.server.receive(self.request)
        super().setup()
        self.rfile.close()
        self.rfile = BytesIO(request)

    def do_GET(self) -> None:
        status, body = self.server.respond(self.path.partition("?")[0], self.headers.get("Authorization", ""))
        self.send_response_only(status)
        if status == 401:
            self.send_header("WWW-Authenticate", "Bearer")
        self.send_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_args: Any, **_options: Any) -> None:
        pass


def _notify_ready() -> None:
    """Complete `systemctl start`, which therefore fails if the service cannot listen. Source: sd_notify(3)."""
    if path := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.sendto(b"READY=1", "\0" + path[1:] if path.startswith("@") else path)


def main(log: Callable[[str], None]) -> int:
    """Run as the systemd service. systemd opens the settings as its input, because only root can read them."""
    try:
        with Server(json.load(sys.stdin)) as server:
            _notify_ready()
            server.serve_forever(poll_interval=60)
    except OSError as error:
        log(f"cannot listen: {error.strerror}")
    return 1
