# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two runs on one host: the lease of the cluster, and the lock of the host."""

from __future__ import annotations

import json
from contextlib import ExitStack

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import LOCK, RECORD, host_lock
from ansible_collections.quorum.kube.plugins.module_utils._lock.host.cluster_lock import LEASE, read_lease
from ansible_collections.quorum.kube.plugins.modules.internal import (
    api_server_update,
    cluster_lock,
    control_plane_settings,
    control_plane_settings_info,
    kubeadm,
    kubeadm_endpoint,
    kubeadm_info,
    kubeadm_upgrade,
    node_certificates,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import error
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import SERVERS

FIRST, SECOND = {"playbook": "upgrade"}, {"playbook": "maintenance"}
ENDPOINT = {"mode": "external", "name": "api", "address": "10.0.0.9", "port": 443, "name_addresses": ["10.0.0.9"]}


def lose_the_race(host, winner):
    """While the module waits for the lock of the host, another run takes the lease."""
    stack = ExitStack()
    stack.enter_context(host_lock(host))
    host.later(lambda: host.put(LEASE, {"holder": winner, "expires": 10_000}))
    host.later(stack.close)


def test_a_run_reads_the_lease_again_after_its_wait(server):
    lose_the_race(server, SECOND)

    assert SECOND == server.run_module(cluster_lock, holder=FIRST)["lease"]["holder"]
    assert [] == server.changes


def test_a_run_does_not_release_a_lease_that_it_has_lost_during_its_wait(server):
    server.run_module(cluster_lock, holder=FIRST)
    lose_the_race(server, SECOND)

    server.run_module(cluster_lock, holder=FIRST, state="absent")

    assert SECOND == read_lease(server).holder


@pytest.mark.parametrize("holder", [None, SECOND])
def test_a_run_without_the_lease_does_not_wait_to_release_it(server, holder):
    if holder:
        server.run_module(cluster_lock, holder=holder)

    assert ("", []) == (error(server.run_module(cluster_lock, holder=FIRST, state="absent")), server.events)


def test_only_root_can_read_the_lease_or_hold_the_lock(server):
    server.run_module(cluster_lock, holder=FIRST)

    assert ["lock", f"write {LEASE} 600"] == server.events
    assert [0o600, 0o700] == [path.stat().st_mode & 0o777 for path in (server.file(LOCK), server.file(LOCK).parent)]


@pytest.mark.parametrize(
    "text", ["", "{", "[]", '{"holder": {}}', '{"holder": 1, "expires": 99}', '{"holder": {}, "expires": "x"}']
)
def test_a_damaged_lease_is_free(server, text):
    server.put(LEASE, text)

    assert server.run_module(cluster_lock, holder=FIRST)["lease"] is None


@pytest.mark.parametrize(
    ("module", "options"),
    [
        (api_server_update, {"api_servers": SERVERS, "removed_sans": ["old.example"]}),
        (cluster_lock, {"holder": FIRST}),
        (control_plane_settings, {"step": "kubeadm-config"}),
        (control_plane_settings_info, {"node_name": "m1"}),
        (kubeadm, {"command": "reset"}),
        (kubeadm_endpoint, {"step": "finish", "endpoint": ENDPOINT}),
        (kubeadm_info, {"hostname": "m1", "control_plane": SERVERS, "endpoint": "api"}),
        (kubeadm_upgrade, {"step": "recover", "version": "1.34.3", "node_name": "m1"}),
        (node_certificates, {"step": "renew", "node_name": "m1", "address": "10.0.0.1"}),
    ],
    ids=lambda value: getattr(value, "__name__", "").rpartition(".")[2],
)
def test_no_step_starts_while_that_of_an_interrupted_run_still_works(node, module, options):
    node.put(RECORD, json.dumps({"action": "join", "done": False}))

    with host_lock(node):
        result = node.run_module(module, **options)

    assert (f"{LOCK}: still locked after 900 s", [], []) == (error(result), node.changes, node.history)


def test_no_step_follows_the_wait_for_another_run_in_the_same_start(node):
    stack, calls = ExitStack(), []
    stack.enter_context(host_lock(node))
    node.later(stack.close)
    node.on_return = lambda: calls.append(len(node.history))

    assert "" == error(node.run_module(api_server_update, api_servers=SERVERS, removed_sans=["old.example"]))
    assert ([0, 0], True) == (calls, bool(node.history))
    assert "the last step of another run" in node.shown[0]
