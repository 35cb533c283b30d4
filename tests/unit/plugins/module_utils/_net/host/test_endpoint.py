# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the ends of real connections on loopback are named. Real API servers answer over TLS in the scenarios."""

from __future__ import annotations

import socket
import threading

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._net.host.endpoint import (
    ProbeRequest,
    failed_attempt,
    is_local,
    resolve,
)
from ansible_collections.quorum.kube.plugins.module_utils._net.host.https import tls_context


@pytest.fixture
def listener():
    """A listening socket whose connections are handled by a function of the test."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        threads = []

        def serve(handle):
            def once():
                connection, _peer = server.accept()
                with connection:
                    handle(connection)

            threads.append(threading.Thread(target=once, daemon=True))
            threads[-1].start()
            return server.getsockname()[1]

        yield serve
        for thread in threads:
            thread.join(5)


def probe_request(timeout=2.0):
    return ProbeRequest("api.k8s.example.com", "/readyz", (200,), timeout, tls_context())


def kind(port, timeout=2.0):
    return probe_request(timeout).send("127.0.0.1", port).kind


def test_a_closed_port_is_refused():
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]

    assert "refused" == kind(port)


def test_a_peer_that_never_speaks_times_out(listener):
    done = threading.Event()
    port = listener(lambda connection: done.wait(30))  # A client that waits longer gets a reset.

    attempt = probe_request(0.2).send("127.0.0.1", port)
    done.set()

    assert "timeout" == attempt.kind


def test_a_peer_that_closes_at_once_is_a_reset(listener):
    """This is what a proxy without a live backend does."""
    port = listener(lambda connection: connection.recv(16))

    assert "reset" == kind(port)


def test_a_peer_that_speaks_something_else_is_a_tls_failure(listener):
    port = listener(
        lambda connection: (connection.recv(1024), connection.sendall(b"SSH-2.0-OpenSSH_9.2p1 Debian\r\n" * 4))
    )

    assert "tls" == kind(port)


def test_an_unknown_name_has_no_address_and_a_reason():
    with pytest.raises(socket.gaierror) as caught:
        resolve("unknown.invalid")
    attempt = failed_attempt(caught.value)

    assert "name not resolved" == attempt.kind
    assert attempt.detail


def test_only_addresses_of_this_host_are_local():
    assert [True, False] == [is_local("127.0.0.1"), is_local("192.0.2.1")]


@pytest.mark.parametrize("address", ["192.0.2.1", "2001:db8::1", "fe80::1%lo"])
def test_an_address_resolves_to_itself_including_its_zone(address):
    assert [address] == resolve(address)
