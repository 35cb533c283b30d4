# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulated hosts, and the settings of the property tests."""

from __future__ import annotations

import signal
import socket
from functools import partial

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.host import client
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import cluster_state, control_plane
from ansible_collections.quorum.kube.plugins.module_utils._net.host.https import HttpClient
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.host import services
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import cluster_dns
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import read_only as checks
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import SimulatedHost, Tls
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import SimulatedNode
from hypothesis import HealthCheck, settings

# A property fails by what it finds, not by how busy the machine is.
settings.register_profile("quorum.kube", deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("quorum.kube")


@pytest.fixture
def new_host(tmp_path, monkeypatch):
    """Return a function that creates a simulated host. The newest one gets all connections."""
    hosts = []

    def create(kind=SimulatedHost):
        hosts.append(kind(tmp_path / f"host-{len(hosts)}"))
        return hosts[-1]

    # The ports are fixed, so real servers on loopback would collide. The tests of _net have real ones.
    monkeypatch.setattr(
        HttpClient, "request", lambda self, path, timeout, body=None: hosts[-1].request(self, path, body)
    )
    monkeypatch.setattr(HttpClient, "probe", lambda self, path, timeout: (hosts[-1].request(self, path)[0], None))
    monkeypatch.setattr(HttpClient, "certificate", lambda self, timeout: hosts[-1].certificate(self))
    monkeypatch.setattr(socket, "create_connection", lambda target, *_args, **_options: hosts[-1].connect(target))
    monkeypatch.setattr(checks, "proxy_liveness_error", lambda: "")
    monkeypatch.setattr(cluster_dns, "look_up", lambda name, server, port, timeout: hosts[-1].connect((server, port)))
    for module in (client, cluster_state, control_plane, services):
        monkeypatch.setattr(module, "tls_context", lambda *files, **_options: Tls(*files))
    hangup = signal.signal(signal.SIGHUP, signal.SIG_DFL)
    yield create
    signal.signal(signal.SIGHUP, hangup)


@pytest.fixture
def new_node(new_host):
    return partial(new_host, SimulatedNode)


@pytest.fixture
def server(new_host):
    """A blank simulated host."""
    return new_host()


@pytest.fixture
def node(new_node):
    """A simulated control plane node."""
    return new_node()
