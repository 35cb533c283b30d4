"""The ports for the programs that the tests start."""

from __future__ import annotations

import socket

from ansible_collections.quorum.kube.tests.kubernetes.ports import reserved_port


def test_linux_assigns_a_reserved_port_to_no_other_socket():
    """Linux chooses among about 7,000 ports, so it would assign one that is free about ten times."""
    assigned = set()
    with reserved_port() as port:
        for _attempt in range(70_000):
            with reserved_port() as other:
                assigned.add(other)

    assert port not in assigned


def test_a_server_can_start_on_it_twice():
    with reserved_port() as port:
        for _start in range(2):
            with socket.create_server(("127.0.0.1", port)) as server, socket.socket() as client:
                assert 0 == client.connect_ex(server.getsockname())
                server.accept()[0].close()
