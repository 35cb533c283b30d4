# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the module service_config."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.modules.internal import service_config
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeClock

CONFIG = "/etc/haproxy.cfg"
RECORD = "/var/lib/quorum.kube/haproxy.taken"
UNIT = "LoadState=loaded\nActiveState={}\nSubState=running\nMainPID=812\nNeedDaemonReload=no\nUnitFileState=enabled\n"
SYSTEMCTL = """\
case $1 in
    show) cat unit ;;
    reset-failed) ;;
    *)
        echo "$1" >>verbs
        [ ! -e "fail-$1" ] || { echo "Job failed." >&2; exit 1; }
        [ "$1" != start ] || sed -i s/inactive/active/ unit
        ;;
esac
"""


class InterruptedClock(FakeClock):
    def sleep(self, seconds):
        raise KeyboardInterrupt


@pytest.fixture
def run(host):
    host.add_script("systemctl", SYSTEMCTL)
    host.add_script("journalctl", "echo 'a line of the journal'")
    host.write("/unit", UNIT.format("active"))
    host.write(CONFIG, "global\n")
    defaults = {"name": "haproxy", "files": [CONFIG, "/etc/missing", ""]}
    return lambda **options: host.run_module(service_config, **{**defaults, **options})


def test_a_service_that_its_package_started_is_reloaded_once(host, run):
    state = {"state": "active (running)", "pid": 812}

    assert {"changed": True, "steps": ["reload"], **state} == run()
    assert {"changed": False, "steps": [], **state} == run()
    assert ("reload\n", True) == (host.read("/verbs"), host.exists(RECORD))


def test_an_inactive_service_is_started_once(host, run):
    host.write("/unit", UNIT.format("inactive"))

    assert (["start"], [], "start\n") == (run()["steps"], run()["steps"], host.read("/verbs"))


@pytest.mark.parametrize("mtime", [pytest.param(0, id="in 1970"), pytest.param(4_000_000_000, id="in 2096")])
def test_a_changed_file_causes_a_reload_regardless_of_its_mtime(host, run, mtime):
    run()
    host.write(CONFIG, "daemon\n")
    os.utime(host.path(CONFIG), (mtime, mtime))

    assert [["reload"], []] == [run()["steps"], run()["steps"]]


def test_an_interrupted_reload_is_repeated(host, run):
    run()
    host.write(CONFIG, "daemon\n")
    clock, host.clock = host.clock, InterruptedClock()
    with pytest.raises(KeyboardInterrupt):
        run()
    host.clock = clock

    assert [["reload"], []] == [run()["steps"], run()["steps"]]


def test_one_call_writes_and_reloads(run):
    config = [{"path": CONFIG, "content": "daemon\n"}]

    first, second = run(config=config), run(config=config)

    assert (True, [CONFIG], ["reload"]) == (first["changed"], first["written"], first["steps"])
    assert (False, [], []) == (second["changed"], second["written"], second["steps"])


def test_an_invalid_file_leaves_the_service_alone(host, run):
    host.add_real_binary("false")

    result = run(config=[{"path": CONFIG, "content": "nonsense\n", "validate": "false %s"}])

    assert (True, [], False) == (result["failed"], host.calls, host.exists(RECORD))


def test_a_failed_reload_fails_the_task_and_is_repeated(host, run):
    host.write("/fail-reload", "")
    result = run()
    host.remove("/fail-reload")

    message = "haproxy is active (running) (expected active). systemctl reload: Job failed."
    assert (True, message, ["a line of the journal"]) == (result["failed"], result["msg"], result["log"])
    assert [["reload"], []] == [run()["steps"], run()["steps"]]


def test_check_mode_changes_nothing(host, run):
    assert (["reload"], "", False) == (run(check_mode=True)["steps"], host.read("/verbs"), host.exists(RECORD))


def test_a_call_without_files_keeps_the_fingerprint(run):
    run()

    assert ([], []) == (run(files=[])["steps"], run()["steps"])


def test_both_names_of_a_unit_share_the_fingerprint(run):
    run()

    assert [] == run(name="haproxy.service")["steps"]


def test_a_restart_can_replace_the_reload(run):
    assert ["restart"] == run(apply="restart")["steps"]


def test_the_environment_file_is_private_and_disappears_with_its_content(host, run):
    result = run(environment_file={"path": "/etc/env", "content": "A=s3cret\n"})

    assert "s3cret" not in str(result)
    assert 0o600 == host.file("/etc/env").stat().st_mode & 0o777
    run(environment_file={"path": "/etc/env", "content": ""})
    assert not host.exists("/etc/env")
