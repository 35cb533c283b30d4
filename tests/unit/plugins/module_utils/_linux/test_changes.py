# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service, a file or swap changes completely or not at all, and a failure is never a success."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._linux import swap
from ansible_collections.quorum.kube.plugins.module_utils._linux.files import FileChanges, set_permissions
from ansible_collections.quorum.kube.plugins.module_utils._linux.managed_units import (
    remove_units,
    run_unit,
    write_units,
)
from ansible_collections.quorum.kube.plugins.module_utils._linux.services import Service, keepalived_stands_by
from ansible_collections.quorum.kube.plugins.modules.internal import (
    config_files,
    kernel_settings,
    remove_files,
    service_config,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures

FILE = {"path": "/etc/app.conf", "content": "new"}


def converge(host, **options):
    return host.run_module(service_config, name="app", files=[FILE["path"]], config=[FILE], apply="restart", **options)


def restart(host, **options):
    host.start_units("app")
    Service(host, "app").save_fingerprint("old")
    return converge(host, **options)


def test_a_restart_stays_due_until_the_service_is_active(server):
    server.on("systemctl show", USUAL, "ActiveState=activating", USUAL)

    assert "" == error(restart(server, environment_file={"path": "/etc/app.env", "content": "password"}))
    assert [
        "write /etc/app.env",
        "write /etc/app.conf",
        "remove /var/lib/quorum.kube/app.taken",
        "systemctl restart app",
        "wait 30 s: systemctl show app",
        "wait 10 s: systemctl show app",
        "write /var/lib/quorum.kube/app.taken 644",
    ] == server.events
    assert (0o600, []) == (server.file("/etc/app.env").stat().st_mode & 0o777, Service(server, "app").edited_files())
    server.put(FILE["path"], "edited")
    assert [FILE["path"]] == Service(server, "app").edited_files()


def test_no_failed_command_goes_unnoticed(new_host):
    assert [] == ignored_failures(new_host, restart)


def test_a_service_in_an_unknown_state_does_not_count_as_restarted(server):
    server.on("systemctl show", Fail("Connection timed out"), USUAL)

    assert "systemctl: Connection timed out" == error(restart(server))
    assert ["restart"] == converge(server)["steps"]


def test_a_service_that_exits_fails_and_stays_due(server):
    server.crashing.add("app")

    assert "app is failed (dead)" == error(converge(server))
    assert ("", 1) == (Service(server, "app").loaded_fingerprint(), len(server.asked("reset-failed")))
    with pytest.raises(OSError, match="app is failed"):
        run_unit(server, "app")


RUNNING = "ActiveState=active\nSubState=running\nUnitFileState=enabled\nMainPID=7\nNRestarts={}"
JOURNAL = "panic: no state\napp.service: Main process exited, code=exited, status=2"


def test_a_service_that_exits_some_seconds_after_its_start_fails_with_the_cause(server):
    server.on("systemctl show", USUAL, USUAL, USUAL, RUNNING.format(1))
    server.on("journalctl", JOURNAL)

    assert "app exits after its start; its log has: panic: no state" == error(restart(server)).splitlines()[0]


def test_a_service_that_is_active_between_its_crashes_is_not_current(server):
    converge(server)
    server.on("systemctl show", *map(RUNNING.format, (5, 5, 6, 0, 0, 1)))

    assert "app exits after its start" == error(converge(server))


def test_a_service_that_has_recovered_is_left_alone(server):
    converge(server)
    server.on("systemctl show", RUNNING.format(5))

    assert ([], ["wait 30 s: systemctl show app"]) == (converge(server)["steps"], server.events)


def test_a_running_service_that_exits_with_new_files_gets_its_old_ones(server):
    def crash_with_the_new_file(_call):
        server.crashing = {"app"} if server.read(FILE["path"]) == "new" else set()
        return USUAL

    server.put(FILE["path"], "old")
    server.on("systemctl (re)?start", crash_with_the_new_file)

    result = restart(server, environment_file={"path": "/etc/app.env", "content": "password"})

    assert result["msg"].endswith("\nnew settings: rolled back on this node")
    assert ("old", False) == (server.read(FILE["path"]), server.exists("/etc/app.env"))
    assert (True, True) == (result["failed"], Service(server, "app").show().healthy)


def test_check_mode_keeps_the_environment_and_the_process(server):
    server.put("/etc/app.env")

    result = restart(server, environment_file={"path": "/etc/app.env", "content": ""}, check_mode=True)

    assert (True, []) == (result["changed"], server.events)


def test_units_are_stopped_before_their_files_go_and_systemd_must_notice(server):
    write_units(server, {"app.service": "unit"}, "/etc/app.json", "password")
    assert 0o600 == server.file("/etc/app.json").stat().st_mode & 0o777
    server.on("daemon-reload", Fail())

    with pytest.raises(OSError, match="refused"):
        write_units(server, {"app.service": "new"}, "/etc/app.json", "password")
    server.events.clear()
    with pytest.raises(OSError, match="refused"):
        remove_units(server, ["app.service"], ["/etc/app.json"])

    assert [
        "systemctl stop app.service",
        "systemctl disable app.service",
        "systemctl reset-failed app.service",
        "remove /etc/app.json",
        "remove /etc/systemd/system/app.service",
        "systemctl daemon-reload",
    ] == server.events


@pytest.mark.parametrize(
    ("units", "state", "expected"),
    [
        ([], "MASTER", True),
        (["keepalived"], "BACKUP", True),
        (["keepalived"], "MASTER", False),
        (["keepalived"], "", False),
    ],
)
def test_keepalived_stands_by_only_if_that_is_known(server, units, state, expected):
    server.start_units(*units)
    server.on("journalctl", f"(kube_api) Entering {state} STATE")

    assert expected == keepalived_stands_by(server)


def test_an_invalid_file_stays_as_it_is_and_a_private_one_has_no_diff(server):
    server.put(FILE["path"], "old")
    server.on("^check", Fail("bad"), USUAL)
    files = [{**FILE, "validate": "check %s", "mode": "0600"}]

    assert (True, "old") == (bool(error(server.run_module(config_files, files=files))), server.read(FILE["path"]))
    assert ["(hidden content)\n", "(new hidden content)\n"] == list(
        map(server.run_module(config_files, files=files)["diff"][0].get, ("before", "after"))
    )


def test_a_failed_write_leaves_the_old_file_and_no_other(host):
    host.write("/etc/file", "old")

    with pytest.raises(ValueError, match="failed"), host.open_atomic("/etc/file") as file:
        file.write(b"new")
        raise ValueError("failed")

    assert {"file": "old"} == host.files("/etc")


@pytest.mark.parametrize("is_shared", [False, True])
def test_a_file_is_on_disk_before_it_gets_its_name(host, monkeypatch, is_shared):
    synced = []
    monkeypatch.setattr(
        os, "fsync", lambda descriptor: synced.append((os.fstat(descriptor).st_size, host.exists("/file")))
    )
    changes = FileChanges(host)
    changes.stage("/file", "new", 0o600)

    if is_shared:
        changes.apply()
    else:
        host.write("/file", "new", 0o600)

    assert ([(3, False)], 0o600) == (synced, host.file("/file").stat().st_mode & 0o777)


def test_a_shared_file_keeps_its_link_and_its_mode(host):
    host.write("/target", "old", 0o640)
    host.file("/link").symlink_to(host.file("/target"))
    changes = FileChanges(host)
    changes.stage("/link", "new")

    changes.apply()

    assert not set_permissions(host, "/link", 0o600)
    assert ("new", 0o640) == (host.read("/target"), host.file("/target").stat().st_mode & 0o777)


def test_a_removal_follows_no_link_and_spares_a_directory_with_other_files(server, monkeypatch):
    server.put("/data/keep")
    server.file("/link").symlink_to(server.file("/data"))
    monkeypatch.chdir(server.file("/data"))

    assert ["/link"] == server.run_module(remove_files, files=["", "/link"], directories=["", "/data"])["removed"]
    assert server.exists("/data/keep")


@pytest.mark.parametrize("failing", ["systemctl mask", "swapoff --all"])
def test_swap_that_stays_on_fails_and_can_be_restored(server, failing):
    server.put("/etc/fstab", "/swap none swap sw 0 0")
    server.on("systemd-escape", "swap.swap")
    server.on(f"{failing}|unmask", Fail())

    for change in (swap.disable, swap.restore):
        with pytest.raises(OSError, match="refused"):
            change(server)

    assert "swap.swap\n" == server.read(swap.RECORD)


def test_a_checked_command_raises_only_if_it_fails(host):
    host.add_script("exit_with", 'exit "$1"')

    assert [0, 1] == [host.run(["exit_with", "0"], check=True).rc, host.run(["exit_with", "1"]).rc]
    with pytest.raises(OSError, match="exit code 1"):
        host.run(["exit_with", "1"], check=True)


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_file_of_another_group_is_repaired_except_in_check_mode(host, monkeypatch, check_mode):
    owners, host.check_mode = [], check_mode
    host.write("/file", "")
    monkeypatch.setattr(os, "chown", lambda _path, *owner, **options: owners.append((*owner, options)))

    assert set_permissions(host, "/file", 0o644, gid=4242)
    assert ([] if check_mode else [(-1, 4242, {"follow_symlinks": False})]) == owners


def test_an_empty_mount_point_stays(server, monkeypatch):
    server.file("/data").mkdir()
    monkeypatch.setattr(os.path, "ismount", lambda path: path == server.path("/data"))

    assert [] == server.run_module(remove_files, directories=["/data"])["removed"]


def test_a_second_swap_unit_keeps_the_first_in_the_record_until_both_are_restored(server):
    server.put(swap.RECORD, "first.swap\n")
    server.put("/etc/fstab", "UUID=a none swap sw 0 0")
    server.on("systemd-escape --path --suffix=swap /dev/disk/by-uuid/a", "second.swap")

    swap.disable(server)
    swap.restore(server)

    assert (1, False) == (len(server.asked("unmask -- first.swap second.swap")), server.exists(swap.RECORD))


def test_the_removal_of_kernel_settings_sets_none(server):
    server.put("/etc/sysctl.d/90-a.conf", "old")

    server.run_module(kernel_settings, name="90-a", modules=["overlay"], state="absent")

    assert ["remove /etc/sysctl.d/90-a.conf"] == server.changes
