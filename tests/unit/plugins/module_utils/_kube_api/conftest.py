# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server on loopback with TLS, whose status codes a test chooses."""

from __future__ import annotations

import json
import os
import ssl
import subprocess
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest


class Handler(BaseHTTPRequestHandler):
    """`codes` has the next responses for each path: a status, also with a body, or None to close the connection."""

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length") or 0))
        self.server.requests.append((self.path, self.headers))
        codes = self.server.codes.get(self.path) or [200]
        if (response := codes.pop(0)) is None:
            return
        status, body = response if isinstance(response, tuple) else (response, {})
        self.send_response(status)
        self.send_header("Location", "/victim")
        if status == 429:
            self.send_header("Retry-After", "7")
        self.end_headers()
        self.wfile.write(body if isinstance(body, bytes) else json.dumps(body).encode())

    do_POST = do_GET

    def log_message(self, *_arguments):
        pass


@pytest.fixture(autouse=True)
def blank_environment(monkeypatch, tmp_path):
    for name in list(os.environ):
        if name.startswith(("K8S_AUTH_", "KUBE")) or name.lower().endswith("_proxy"):
            monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))


@pytest.fixture(scope="session")
def certificate(tmp_path_factory):
    directory = tmp_path_factory.mktemp("pki")
    command = "openssl req -x509 -newkey ed25519 -nodes -out crt -keyout key -subj /CN=a -addext"
    subprocess.run([*command.split(), "subjectAltName=IP:127.0.0.1"], cwd=directory, check=True, capture_output=True)
    return directory / "crt"


@contextmanager
def _serve(certificate):
    with HTTPServer(("127.0.0.1", 0), Handler) as running:
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(certificate, certificate.with_name("key"))
            running.socket = tls.wrap_socket(running.socket, server_side=True)
        running.requests, running.codes = [], {}
        running.url = f"{'https' if certificate else 'http'}://127.0.0.1:{running.server_port}"
        threading.Thread(target=running.serve_forever, args=[0.01], daemon=True).start()
        yield running
        running.shutdown()


@pytest.fixture
def server(certificate, monkeypatch):
    monkeypatch.setenv("SSL_CERT_FILE", str(certificate))
    with _serve(certificate) as running:
        yield running


@pytest.fixture
def plain_server():
    with _serve(None) as running:
        yield running
