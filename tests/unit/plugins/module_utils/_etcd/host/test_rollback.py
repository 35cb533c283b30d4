# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a failed restart of a member is rolled back, and when a member counts as recovered."""

from __future__ import annotations

import signal

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.paths import UNIT
from ansible_collections.quorum.kube.plugins.module_utils._linux.services import Service
from ansible_collections.quorum.kube.plugins.module_utils._linux.unit_state import parse_unit
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._etcd.host.test_service import converge, install
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import error

REBUILD = "kube_etcd_rebuild"


def test_a_lost_connection_does_not_end_a_restart(server):
    install(server)
    converge(server)

    assert signal.SIG_IGN == signal.getsignal(signal.SIGHUP)


def test_a_member_that_has_exited_gets_its_unit_back_without_asking_the_quorum(server):
    install(server, leader=2)
    server.crashing.add("etcd")
    converge(server)

    assert ("old", 2) == (server.read(UNIT), len(server.asked("systemctl restart")))


def test_the_only_member_is_offered_no_rebuild(server):
    install(server)
    server.crashing.add("etcd")
    server.units["etcd"] = 0

    message = converge(server, members=[{"name": "m1", "address": "10.0.0.1"}])["msg"]

    assert REBUILD not in message


@pytest.mark.parametrize("exits_again", [True, False])
def test_a_member_that_kept_crashing_must_stay_up(server, monkeypatch, exits_again):
    install(server, leader=2)
    crashing = parse_unit("ActiveState=active\nSubState=running\nMainPID=7\nUnitFileState=enabled")._replace(
        crashing=True
    )
    monkeypatch.setattr(Service, "observe", lambda *_args, **_options: crashing)
    monkeypatch.setattr(Service, "watch", lambda _service, unit, _seconds: unit._replace(crashing=exits_again))

    result = converge(server)

    assert (exits_again, exits_again) == ("exited again" in error(result), REBUILD in result.get("msg", ""))
