# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the HTTPS client against a server on loopback that requires a client certificate."""

from __future__ import annotations

import socket
import ssl
import subprocess
import threading
import time
from contextlib import suppress
from http.client import LineTooLong

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._net.host.https import HttpClient, status_code, tls_context

OK = b"HTTP/1.1 200 OK\r\n"
SLOW = [bytes([byte]) for byte in OK + b"Padding: " + 60 * b"x" + b"\r\n\r\n"]  # takes over 5 s


@pytest.fixture(scope="module")
def key_pair(tmp_path_factory):
    directory = tmp_path_factory.mktemp("pki")
    command = "openssl req -x509 -newkey ed25519 -nodes -out crt -keyout key -subj /CN=a -addext subjectAltName=DNS:api"
    subprocess.run(command.split(), cwd=directory, check=True, capture_output=True)
    return str(directory / "crt"), str(directory / "key")


@pytest.fixture
def received():
    return []


@pytest.fixture
def serve(key_pair, received):
    """Return a function that serves one response in delayed chunks and returns a client for it."""
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=key_pair[0])
    context.verify_mode = ssl.CERT_REQUIRED
    context.load_cert_chain(*key_pair)

    def respond(*chunks):
        with suppress(OSError), context.wrap_socket(server.accept()[0], server_side=True) as connection:
            received.append(connection.recv(4096))
            for chunk in chunks:
                connection.sendall(chunk)
                time.sleep(0.06)

    def start(*chunks, name="api", **options):
        threading.Thread(target=respond, args=chunks, daemon=True).start()
        return HttpClient(*server.getsockname(), tls_context(key_pair[0], *key_pair, **options), name)

    with socket.create_server(("127.0.0.1", 0)) as server:
        yield start


def test_request_posts_json_and_reads_a_chunked_response(serve, received):
    client = serve(OK + b"Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n", b"1\r\nb\r\n0\r\n\r\n")

    assert (200, b"ab") == client.request("/v3", 5, "{}")
    assert received[0].startswith(b"POST /v3 HTTP/1.1\r\nHost: api\r\n")
    assert received[0].endswith(b"Content-Length: 2\r\n\r\n{}")


@pytest.mark.parametrize("response", [b"", b"SSH-2.0\r\n", OK + b"Content-Length: 9\r\n\r\nshort"])
def test_a_broken_response_raises_oserror(serve, response):
    with pytest.raises(OSError):
        serve(response).request("/", 5)


def test_only_a_verified_server_can_send_more_than_a_mebibyte(serve, key_pair):
    response = OK + b"\r\n" + bytes(2 << 20)

    assert 2 << 20 == len(serve(response).request("/", 60)[1])
    assert 1 << 20 == len(serve(response)._replace(context=tls_context(None, *key_pair)).request("/", 60)[1])


def test_a_certificate_for_any_name_does_not_lift_the_limit(serve):
    assert 1 << 20 == len(serve(OK + b"\r\n" + bytes(2 << 20), check_hostname=False).request("/", 60)[1])


def test_a_chunk_of_negative_size_does_not_lift_the_limit(serve, key_pair):
    client = serve(OK + b"Transfer-Encoding: chunked\r\n\r\n-1\r\n", bytes(8 << 20))

    with pytest.raises(ConnectionError) as caught:
        client._replace(context=tls_context(None, *key_pair)).request("/", 60)

    cause = caught.value.__cause__
    assert isinstance(cause, LineTooLong) or len(cause.partial) < 2 << 20  # Python 3.9 stops at its limit for a line.


@pytest.mark.parametrize("method", ["request", "probe"])
@pytest.mark.parametrize("name", ["a\r\n\r\nPOST /run/a/b/c HTTP/1.1\r\nHost:a\r\n\r\n.localhost", "a\n", "a\0b"])
def test_a_name_cannot_add_a_request(method, name):
    with pytest.raises(ConnectionError, match="neither a hostname nor an address"):
        getattr(HttpClient(name, 1, tls_context()), method)("/healthz", 60)


def test_the_timeout_of_a_request_applies_to_each_read(serve):
    assert (200, b"") == serve(*SLOW).request("/", 5)


def test_the_timeout_of_a_probe_applies_in_total(serve):
    with pytest.raises(socket.timeout):
        serve(*SLOW).probe("/", 0.3)


def test_a_trickling_response_does_not_extend_a_total_timeout(serve):
    with pytest.raises(socket.timeout):
        serve(*SLOW).request_within("/", 0.3)


def test_another_name_is_rejected(serve):
    with pytest.raises(ssl.SSLCertVerificationError):
        serve(OK, name="other").probe("/", 5)


def test_without_the_name_check_a_probe_returns_the_certificate(serve):
    status, certificate = serve(OK, name="other", check_hostname=False).probe("/", 5)

    assert (200, (("DNS", "api"),)) == (status, certificate["subjectAltName"])


@pytest.mark.parametrize(
    ("head", "expected"),
    [
        (b"HTTP/1.1 200 OK\r\nDate: x", 200),
        (b"HTTP/2 503\r\n", 503),
        (b"HTTP/1.0 404 Not Found", 404),
        (b"SSH-2.0-OpenSSH\r\n", None),
        (b"\x15\x03\x01", None),
        (b"", None),
    ],
)
def test_the_status_code_is_read_from_the_first_line(head, expected):
    assert expected == status_code(head)
