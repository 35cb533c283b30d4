# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A TLS server on loopback in the place of an ingress controller."""

from __future__ import annotations

import socket
import ssl
import threading
from contextlib import contextmanager, suppress
from datetime import datetime
from socketserver import ThreadingTCPServer

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why import handshakes
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat


class TlsServer(ThreadingTCPServer):
    """Chooses a certificate by the server name. It records those `names`, and the bytes that it has `received`."""

    request_queue_size = 128

    def __init__(self, directory, address):
        self.address_family = socket.AF_INET6 if ":" in address else socket.AF_INET
        super().__init__((address, 0), None)
        self.port, self.names, self.received = self.server_address[1], [], b""
        self._file, self._contexts = directory / "served.pem", {}
        self.serve("", "default.test", subject="DEFAULT CERT")

    def serve(self, host, *names, year=2040, subject="site", extension=None, validity=None):
        """Serve a self-signed certificate that expires when that year begins. The host "" stands for all others.

        `validity` has another start and end.
        """
        start, end = validity or (datetime(2019, 1, 1), datetime(year, 1, 1))
        key = ec.generate_private_key(ec.SECP256R1())
        name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, subject)])
        builder = x509.CertificateBuilder(name, name, key.public_key(), 1, start, end)
        if names or extension:
            builder = builder.add_extension(extension or x509.SubjectAlternativeName(map(x509.DNSName, names)), False)
        private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
        self._file.write_bytes(private + builder.sign(key, SHA256()).public_bytes(Encoding.PEM))
        context = self._contexts[host] = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self._file)
        context.sni_callback, context.num_tickets = self._choose, 0

    def _choose(self, connection, name, default):
        self.names.append(name)
        connection.context = self._contexts.get(name, default)

    def finish_request(self, request, _client):
        with suppress(OSError), self._contexts[""].wrap_socket(request, server_side=True) as connection:
            self.received += connection.recv(100)


@contextmanager
def tls_server(directory, address="127.0.0.1"):
    """Yield a running server that gets the handshakes. They have time, because it shares a busy CPU with them."""
    with TlsServer(directory, address) as server, pytest.MonkeyPatch.context() as patch:
        patch.setattr(handshakes, "PORT", server.port)
        patch.setattr(handshakes, "SECONDS", 120)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
