# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service is active between its crashes, so a run watches it before it reports success."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._linux.services import (
    RECOVERY_SECONDS,
    SETTLE_SECONDS,
    Service,
)
from ansible_collections.quorum.kube.plugins.modules.internal import service_config
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error

RUNNING = "ActiveState=active\nSubState=running\nMainPID=7\nNRestarts={}\n"


def configure(host, content):
    config = [{"path": "/config", "content": content}]
    return host.run_module(service_config, name="app", config=config, files=["/config"], apply="restart")


@pytest.mark.parametrize(
    ("states", "is_crashing"),
    [
        (["ActiveState=inactive\nNRestarts=3\n"], False),
        (["ActiveState=activating\nSubState=auto-restart\nNRestarts=3\n"], True),
        ([RUNNING.format(3)], False),
        ([RUNNING.format(3), RUNNING.format(4)], True),
        ([RUNNING.format(3), "ActiveState=failed\nNRestarts=3\n"], True),
    ],
)
def test_a_restarted_unit_is_crashing_if_it_exits_again(server, states, is_crashing):
    server.on("systemctl show", *states)

    assert is_crashing == Service(server, "app").observe().crashing


def test_a_process_that_has_run_for_long_is_not_watched(server):
    server.on("systemctl show", RUNNING.format(3))
    for path, text in {"uptime": "100", "7/cmdline": "app", "7/stat": "7 (app) " + "0 " * 20}.items():
        server.put(f"/proc/{path}", text)
    Service(server, "app").observe()

    assert [] == server.events


@pytest.mark.parametrize(
    ("was_loaded", "state", "seconds"),
    [
        (False, USUAL, 0),
        (True, USUAL, SETTLE_SECONDS),
        (True, "ActiveState=failed\n", RECOVERY_SECONDS),
        (True, "ActiveState=activating\nSubState=auto-restart\nNRestarts=3\n", RECOVERY_SECONDS),
    ],
)
def test_a_new_process_is_watched_longer_after_a_crash(server, was_loaded, state, seconds):
    if was_loaded:
        configure(server, "old")
    server.on("systemctl show", state, USUAL)
    started = server.clock.elapsed

    assert "" == error(configure(server, "new"))
    assert seconds == int(server.clock.elapsed - started)


@pytest.mark.parametrize(("answers", "outcome"), [([Fail(), USUAL], "rolled back"), ([Fail()], "\nrollback: app is")])
def test_a_rollback_counts_only_if_the_service_starts(server, answers, outcome):
    configure(server, "old")
    server.on("systemctl restart", *answers)

    assert (True, "old") == (outcome in configure(server, "new")["msg"], server.read("/config"))


def test_a_rollback_keeps_the_mode_of_a_file(server):
    configure(server, "old")
    mode = server.file("/config").stat().st_mode
    server.on("systemctl restart", Fail(), USUAL)
    configure(server, "new")

    assert mode == server.file("/config").stat().st_mode
