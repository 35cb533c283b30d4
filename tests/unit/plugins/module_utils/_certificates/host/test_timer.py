# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timer that renews certificates without a playbook, and what preflight learns about them."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._certificates.expiry import API_SERVER, KUBELET_SERVING
from ansible_collections.quorum.kube.plugins.module_utils._certificates.host import timer
from ansible_collections.quorum.kube.plugins.module_utils._certificates.host.reader import TIMER_SETTINGS, certificates
from ansible_collections.quorum.kube.plugins.module_utils._certificates.host.timer_unit import PROGRAM, TIMER
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import host_lock
from ansible_collections.quorum.kube.plugins.modules.internal import certificate_timer, node_certificates_info
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._certificates.host.test_renewal import (
    DUE,
    FRESH,
    NEW,
    NODE,
    SCHEDULER_CONF,
    put_pair,
    set_up,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error


def test_a_short_validity_applies_only_to_the_control_plane_and_the_inventory_outranks_the_timer(node):
    set_up(node).put(TIMER_SETTINGS, {"validity_seconds": 60})

    def validity(requested):
        found = {entry.path: entry.next_validity_seconds for entry in certificates(node, requested)}
        return found[API_SERVER], found[KUBELET_SERVING]

    assert [(60, 365 * 86400), (99, 365 * 86400)] == [validity(None), validity(99)]


def test_the_plan_learns_about_due_files_of_etcd_and_unhealthy_components(node):
    put_pair(set_up(node, api_server=DUE), "/etc/etcd/pki/peer.crt", DUE)
    put_pair(node, "/etc/etcd/pki/server.crt", FRESH)
    node.on(":10259", 500)

    result = node.run_module(node_certificates_info, **NODE)

    assert (["/etc/etcd/pki/peer.crt"], ["kube-scheduler"]) == (result["etcd_due"], result["unhealthy"])


def test_the_timer_completes_an_interrupted_renewal(node):
    set_up(node).put(TIMER_SETTINGS, {**NODE, "before_days": 90})
    os.utime(node.file(SCHEDULER_CONF), (0, node.clock.time() - 60))

    assert "renewed: kube-scheduler" == timer.renew(node)


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(lambda host: host.put(PROGRAM, "old"), id="an old program"),
        pytest.param(lambda host: host.put(TIMER_SETTINGS, "{}"), id="old settings"),
        pytest.param(lambda host: host.units.pop(TIMER), id="stopped"),
        pytest.param(lambda host: host.enabled.clear(), id="disabled"),
    ],
)
def test_each_damage_restarts_the_timer_but_not_in_check_mode(server, damage):
    server.run_module(certificate_timer, **NODE)
    damage(server)

    assert (True, []) == (server.run_module(certificate_timer, **NODE, check_mode=True)["changed"], server.changes)


@pytest.mark.parametrize(
    ("api_server", "expected"), [(DUE, f"renewed: {API_SERVER}"), (FRESH, "")], ids=["due", "fresh"]
)
def test_the_timer_renews_what_is_due_and_waits_for_it(node, api_server, expected):
    set_up(node, api_server=api_server).put(TIMER_SETTINGS, {**NODE, "before_days": 90})

    assert expected == timer.renew(node)
    assert [bool(expected)] * 2 == [NEW[0] == node.read(API_SERVER), bool(node.asked(":6443/certificate"))]


def test_the_timer_skips_a_stopped_control_plane_and_waits_for_a_running_step(server):
    set_up(server, client=DUE).put(TIMER_SETTINGS, {**NODE, "before_days": 90})

    assert ("", []) == (timer.renew(server), server.changes)
    with host_lock(server), pytest.raises(InputError):
        timer.renew(server)


def test_the_timer_is_installed_only_if_it_starts_and_is_stopped_before_its_removal(server):
    server.on("systemctl restart", Fail(), USUAL)

    assert ["systemctl restart: refused", ""] == [
        error(server.run_module(certificate_timer, **NODE)) for _run in range(2)
    ]
    assert [False, True] == [
        server.run_module(certificate_timer, **NODE, enabled=on, check_mode=True)["changed"] for on in (True, False)
    ]
    assert server.run_module(certificate_timer, **NODE, enabled=False)["changed"]
    assert [
        "systemctl disable quorum-kube-certificates.timer",
        "systemctl stop quorum-kube-certificates.timer",
        "systemctl stop quorum-kube-certificates",
        "systemctl reset-failed quorum-kube-certificates",
        "remove /etc/systemd/system/quorum-kube-certificates.service",
        "remove /etc/systemd/system/quorum-kube-certificates.timer",
        "remove /etc/quorum.kube/certificates.json",
        "remove /usr/local/lib/quorum.kube/certificates.pyz",
        "systemctl daemon-reload",
    ] == server.changes
