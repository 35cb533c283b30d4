# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Defragmentation, the state of the cluster, and the state of the backups."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.paths import BACKUP_SETTINGS
from ansible_collections.quorum.kube.plugins.modules.internal import (
    etcd_backup_info,
    etcd_cluster_info,
    etcd_defrag,
    etcd_upgrade_info,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import SERVERS, Member, SimulatedEtcd

NOSPACE = "memberID:3 alarm:NOSPACE"


def fill(host, *errors):
    etcd = SimulatedEtcd(host)
    for member in etcd.members.values():
        member.status = {"dbSize": 2**30, "dbSizeInUse": 1, "errors": errors}
    return etcd


def defragment(host, **options):
    return host.run_module(etcd_defrag, members=SERVERS, **options)


def test_a_full_cluster_is_compacted_and_each_member_recovers_before_the_next(server):
    fill(server, NOSPACE)

    assert "" == error(defragment(server))
    assert [
        '10.0.0.3:2379/v3/kv/compaction < {"revision": "7", "physical": true}',
        "10.0.0.1:2379/v3/maintenance/defragment",
        "10.0.0.3:2379/v3/maintenance/defragment",
        "10.0.0.2:2379/v3/maintenance/defragment",
        '10.0.0.3:2379/v3/maintenance/alarm < {"action": "DEACTIVATE", "memberID": "3", "alarm": "NOSPACE"}',
    ] == server.changes
    assert ["wait"] * 5 == [event.split()[0] for event in server.events[1::2]]


def test_no_failed_step_goes_unnoticed(new_host):
    assert ["10.0.0.2:2379/v3/cluster/member/list"] == ignored_failures(
        new_host, lambda host: fill(host, NOSPACE) and defragment(host)
    )


@pytest.mark.parametrize(
    ("pattern", "answer", "expected"),
    [
        pytest.param("10.0.0.3:2379", Fail(), "members: m3: https://10.0.0.3:2379: refused", id="a member is down"),
        pytest.param("10.0.0.3:2379", {"leader": 0}, "members: m3: no leader", id="a member has no leader"),
        pytest.param(
            "10.0.0.3:2379",
            {"leader": 2, "errors": [NOSPACE, "alarm:CORRUPT"]},
            "members: m3: memberID:3 alarm:NOSPACE; alarm:CORRUPT",
            id="a member is corrupt",
        ),
        pytest.param(
            "member/list",
            Fail(),
            (
                "members: cannot list the etcd members: https://10.0.0.2:2379: refused; https://10.0.0.1:2379: "
                "refused; https://10.0.0.3:2379: refused"
            ),
            id="no member list",
        ),
    ],
)
def test_no_member_is_blocked_while_another_is_unhealthy(server, pattern, answer, expected):
    fill(server)
    server.on(pattern, answer)

    assert expected == error(defragment(server))
    assert [] == server.changes


def test_a_member_that_does_not_recover_is_the_last_one(server):
    etcd = fill(server)
    server.on("defragment", lambda _call: setattr(etcd.members[1], "is_up", False))

    assert (True, ["10.0.0.1:2379/v3/maintenance/defragment"]) == (bool(error(defragment(server))), server.changes)


@pytest.mark.parametrize(
    ("message", "fails"), [("required revision has been compacted", False), ("permission denied", True)]
)
def test_only_an_earlier_compaction_is_no_failure(server, message, fails):
    fill(server, NOSPACE)
    server.on("compaction", (400, {"message": message}))

    assert fails == bool(error(defragment(server)))


def test_check_mode_defragments_nothing(server):
    fill(server)

    assert (True, []) == (defragment(server, check_mode=True)["changed"], server.changes)


def inspect(host, name="m1", **options):
    return host.run_module(etcd_cluster_info, members=SERVERS, member_name=name, **options)


def test_the_member_list_is_that_of_the_leader_or_else_of_a_member_that_knows_one(server):
    SimulatedEtcd(server, leader=3).members[1].status = {"leader": 0}
    server.on("10.0.0.3:2379.*list", Fail())

    assert 3 == len(inspect(server)["members"])
    assert ["10.0.0.3", "10.0.0.2"] == [call.line.partition(":")[0] for call in server.asked("member/list")]


@pytest.mark.parametrize(
    ("member", "expected"),
    [
        (Member(), []),
        (Member(is_up=False), ["m4: https://10.0.0.4:2379: refused"]),
        (Member(has_started=False), ["https://10.0.0.4:2380: it has never started"]),
    ],
    ids=["healthy", "down", "never started"],
)
def test_a_member_that_only_the_cluster_knows_counts(server, member, expected):
    SimulatedEtcd(server).members[4] = member

    assert expected == inspect(server)["unhealthy"]


def test_the_module_waits_for_a_healthy_cluster(server):
    SimulatedEtcd(server)
    server.on("10.0.0.3:2379", Fail(), USUAL)

    assert inspect(server, wait=30)["healthy"]


def write_wal(host, directory, member, cluster, name="0.wal"):
    record = bytes([8, 1, 26, 4, 8, member, 16, cluster])
    host.put(f"{directory}/{name}")
    host.file(f"{directory}/{name}").write_bytes(len(record).to_bytes(8, "little") + record)


@pytest.mark.parametrize(("member", "cluster", "expected"), [(1, 99, "member"), (9, 99, "removed"), (1, 98, "foreign")])
def test_the_owner_of_the_newest_readable_wal_outranks_the_member_list(server, member, cluster, expected):
    SimulatedEtcd(server)
    write_wal(server, "/var/lib/etcd/member/wal", 5, 5)
    write_wal(server, "/var/lib/etcd/member/wal", member, cluster, "1.wal")
    server.put("/var/lib/etcd/member/wal/2.wal")

    assert [expected, ""] == [inspect(server, name)["member_state"] for name in ("m1", "n1")]


def test_a_wal_without_data_is_not_obsolete_data(server):
    SimulatedEtcd(server).members[1].is_learner = True
    write_wal(server, "/wal", 9, 99)

    result = inspect(server, wal_dir="/wal")

    assert ("lost", True, False) == (result["member_state"], result["is_learner"], inspect(server, "m2")["is_learner"])


@pytest.mark.parametrize(
    ("version", "options", "is_up", "expected"),
    [
        pytest.param("3.7.3", {}, False, "members: m3: https://10.0.0.3:2379: refused", id="a member is down"),
        pytest.param("3.5.33", {}, True, "etcd_version: 3.5.33 is a minor version below 3.6.14", id="a downgrade"),
        pytest.param("3.5.33", {"downgrade_allowed": True}, True, "", id="an allowed downgrade"),
    ],
)
def test_an_upgrade_needs_all_members_and_a_downgrade_needs_consent(server, version, options, is_up, expected):
    SimulatedEtcd(server).members[3].is_up = is_up

    assert expected == error(server.run_module(etcd_upgrade_info, members=SERVERS, version=version, **options))


def backups(host, *names, schedule="daily", next_start="2027-01-16 00:00:00"):
    """It is 2027-01-15 08:00."""
    host.put(BACKUP_SETTINGS, {"schedule": schedule, "spread_seconds": 600, "directory": "/b", "cluster": "prod"})
    os.utime(host.file(BACKUP_SETTINGS), (0, 0))
    host.on("systemd-analyze", f"Next elapse: {next_start} UTC")
    for name in names:
        host.put(f"/b/{name}.db")
    return host.run_module(etcd_backup_info)


FRESH, OLD = "etcd-prod-20270115T070000Z-r1", "etcd-prod-20270101T070000Z-r1"


@pytest.mark.parametrize(
    ("names", "options", "expected"),
    [
        pytest.param(
            [OLD, FRESH],
            {},
            {"changed": False, "age_seconds": 3600, "problems": [], "due": False},
            id="the newest counts",
        ),
        pytest.param(
            ["etcd-other-20270115T070000Z-r1"],
            {},
            {"changed": False, "problems": ["there is no snapshot"], "due": True},
            id="that of another cluster does not",
        ),
        pytest.param(
            [OLD],
            {"next_start": "2027-01-15 06:49:00"},
            {"changed": False, "age_seconds": 1213200, "problems": ["a scheduled snapshot is missing"], "due": True},
            id="overdue",
        ),
        pytest.param(
            [OLD],
            {"next_start": "2027-01-15 06:50:00"},
            {"changed": False, "age_seconds": 1213200, "problems": [], "due": False},
            id="within the spread and the grace period",
        ),
        pytest.param([], {"schedule": ""}, {"changed": False, "problems": [], "due": False}, id="no schedule"),
    ],
)
def test_the_age_of_the_last_backup(server, names, options, expected):
    server.start_units("etcd-backup.timer")

    assert {**expected, "python": "/usr/bin/python3", "unmanaged_units": []} == backups(server, *names, **options)


@pytest.mark.parametrize("lost", ["units", "enabled"])
def test_a_stopped_or_disabled_timer_is_a_problem(server, lost):
    server.start_units("etcd-backup.timer")
    getattr(server, lost).clear()

    assert ["etcd-backup.timer is stopped or disabled"] == backups(server, FRESH)["problems"]


@pytest.mark.parametrize(
    ("log", "expected"),
    [
        ("etcd-backup: disk full\nexit", ["the last attempt failed: disk full"]),
        ("", ["the last attempt failed: see journalctl -u etcd-backup.service"]),
    ],
)
def test_a_failed_backup_is_a_problem_despite_a_fresh_snapshot(server, log, expected):
    server.start_units("etcd-backup.timer")
    server.units["etcd-backup.service"] = 0
    server.on("journalctl", log)

    assert expected == backups(server, FRESH)["problems"]


def test_missing_settings_are_a_problem(server):
    assert ["/etc/etcd/backup.json is missing or outdated"] == server.run_module(etcd_backup_info)["problems"]
