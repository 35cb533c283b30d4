# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probes on the loopback interface. The default scenario covers those that need raw sockets."""

from __future__ import annotations

import socket

from ansible_collections.quorum.kube.plugins.module_utils._net.host.network_probe import (
    disconnected,
    probe_neighbors,
    probe_ports,
)


def test_ports_are_open_or_refused():
    with socket.socket() as waiting, socket.socket() as free:
        for one in (waiting, free):
            one.bind(("127.0.0.1", 0))
        waiting.listen()
        targets = [{"address": "127.0.0.1", "port": one.getsockname()[1]} for one in (waiting, free)]

        found = probe_ports(targets, 1.0)

    assert [{**targets[0], "result": "open"}, {**targets[1], "result": "refused"}] == found


def test_an_address_is_disconnected_if_it_responds_not_even_on_ssh():
    multicast = "224.0.0.1"  # The kernel rejects a TCP connection to it, and sends nothing.
    connections = [{"address": address, "result": "timeout"} for address in ("127.0.0.1", multicast)]

    assert [multicast] == disconnected(connections, [1], 30)


def test_the_probe_takes_more_targets_than_select_has_descriptors():
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        targets = [{"address": "127.0.0.1", "port": free.getsockname()[1], "name": number} for number in range(1100)]

        found = probe_ports(targets, 30.0)

    assert [{**target, "result": "refused"} for target in targets] == found


def test_local_and_off_link_addresses_are_not_probed():
    interface = {
        "name": "eth0",
        "index": 2,
        "mac": "0a:1b:2c:3d:4e:5f",
        "up": True,
        "loopback": False,
        "addresses": [{"address": "10.77.0.11", "prefix": 24}],
    }

    assert [
        {"address": "10.77.0.11", "interface": "eth0", "local": True, "macs": []},
        {"address": "192.0.2.1", "interface": "", "local": False, "macs": []},
    ] == probe_neighbors(["10.77.0.11", "192.0.2.1"], [interface])
