# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Members join as learners, and leave only if the quorum stays."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.paths import INITIAL_ENV, UNIT
from ansible_collections.quorum.kube.plugins.modules.internal import etcd_cluster_info, etcd_host_info, etcd_member
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import SERVERS, Member, SimulatedEtcd


def change(host, **options):
    host.put(UNIT, "unit")
    return host.run_module(etcd_member, members=SERVERS, **{"member_name": "m1", "timeout": 15, **options})


def replace(host):
    SimulatedEtcd(host, leader=3).members[1].is_up = False
    return change(host)


def remove(host, member="m3", **options):
    return change(host, state="absent", member=member, member_name="", **options)


def test_a_member_that_has_lost_its_data_is_removed_and_joins_as_a_learner(server):
    assert {
        "changed": True,
        "steps": [
            "remove 1",
            "add https://10.0.0.1:2380",
            "start https://10.0.0.1:2380",
            "promote https://10.0.0.1:2380",
        ],
        "new_leader": "",
        "removed_peer_urls": ["https://10.0.0.1:2380"],
    } == replace(server)
    assert [
        '10.0.0.3:2379/v3/cluster/member/remove < {"ID": "1"}',
        '10.0.0.3:2379/v3/cluster/member/add < {"peerURLs": ["https://10.0.0.1:2380"], "isLearner": true}',
        "write /etc/etcd/initial.env 644",
        "systemctl daemon-reload",
        "systemctl enable etcd",
        "systemctl reset-failed etcd",
        "systemctl start --no-block etcd",
        "write /var/lib/quorum.kube/etcd.taken 644",
        '10.0.0.3:2379/v3/cluster/member/promote < {"ID": "1"}',
    ] == server.events
    assert [
        "ETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.0.0.1:2380",
        "ETCD_INITIAL_CLUSTER=m1=https://10.0.0.1:2380,m2=https://10.0.0.2:2380,m3=https://10.0.0.3:2380",
        "ETCD_INITIAL_CLUSTER_STATE=existing",
    ] == server.read(INITIAL_ENV).splitlines()
    assert 2 == len([call for call in server.asked("member/list") if "true" in call.stdin])


def test_no_failed_step_of_a_join_goes_unnoticed(new_host):
    assert [
        "systemctl reset-failed etcd",
        "systemctl show etcd",
        "tcp 10.0.0.2:2380",
        "tcp 10.0.0.3:2380",
    ] == ignored_failures(new_host, replace)


def test_a_member_with_data_stays(server):
    SimulatedEtcd(server).members[1].is_up = False
    server.put("/var/lib/etcd/member/db")

    assert (False, []) == (change(server)["changed"], server.changes)


def test_a_member_that_responds_is_not_replaced(server):
    SimulatedEtcd(server)

    assert "m1: member 1 at https://10.0.0.1:2380 responds, and would be replaced" == error(change(server))
    assert [] == server.changes


def test_an_interrupted_join_is_not_added_again(server):
    SimulatedEtcd(server).members[1] = Member(is_up=False, has_started=False, is_learner=True)

    assert ("", []) == (error(change(server)), server.asked("member/(add|remove)"))


def test_a_member_that_another_request_has_added_meanwhile_is_not_added_again(server):
    SimulatedEtcd(server).members[1] = Member(is_up=False, has_started=False, is_learner=True)
    others = [
        {"ID": number, "name": f"m{number}", "clientURLs": [f"https://10.0.0.{number}:2379"]} for number in (2, 3)
    ]
    server.on("member/list", {"members": others}, USUAL)

    assert ("", []) == (error(change(server)), server.asked("member/add"))


def test_a_learner_that_gets_no_quorum_is_not_promoted(server):
    del SimulatedEtcd(server).members[1]
    server.on("10.0.0.1:2379|^tcp", Fail())

    assert ("m1: the member waits for m2, m3", []) == (error(change(server)), server.asked("promote"))


def test_a_learner_that_was_removed_meanwhile_is_not_promoted(server):
    SimulatedEtcd(server).members[1].is_learner = True
    server.put("/var/lib/etcd/member/db")
    server.on("member/list", lambda call: {"members": []} if "true" in call.stdin else USUAL)

    assert "m1: https://10.0.0.1:2380 is no longer in the member list" == error(change(server))
    assert [] == server.changes


def test_the_leader_hands_over_and_another_member_removes_it(server):
    SimulatedEtcd(server, leader=3)

    assert {
        "changed": True,
        "steps": ["remove 3"],
        "new_leader": "m1",
        "removed_peer_urls": ["https://10.0.0.3:2380"],
    } == remove(server)
    assert [
        '10.0.0.3:2379/v3/maintenance/transfer-leadership < {"targetID": "1"}',
        "wait 10 s: 10.0.0.3:2379/v3/maintenance/status",
        '10.0.0.1:2379/v3/cluster/member/remove < {"ID": "3"}',
    ] == server.events


@pytest.mark.parametrize(
    ("down", "member", "expected"),
    [
        pytest.param(
            [2],
            "m3",
            (
                "remove m3: quorum would be lost: now 2 of 3 voting members healthy, quorum 2; then 1 of 2 voting "
                "members healthy, quorum 2"
            ),
            id="the quorum would be lost",
        ),
        pytest.param(
            [2, 3], "m3", "remove m3: quorum is lost: 1 of 3 voting members healthy, quorum 2", id="the quorum is lost"
        ),
        pytest.param(
            [1, 2, 3],
            "m3",
            (
                "members: cannot list the etcd members: https://10.0.0.1:2379: refused; https://10.0.0.2:2379: "
                "refused; https://10.0.0.3:2379: refused"
            ),
            id="no member responds",
        ),
        pytest.param([], "", "member: empty", id="no name"),
    ],
)
def test_no_member_is_removed(server, down, member, expected):
    etcd = SimulatedEtcd(server, leader=1)
    for number in down:
        etcd.members[number].is_up = False

    assert expected == error(remove(server, member))
    assert [] == server.changes


def test_a_member_with_an_alarm_does_not_count_for_the_quorum(server):
    SimulatedEtcd(server).members[1].status = {"errors": ["alarm:CORRUPT"]}

    assert "quorum would be lost" in error(remove(server))


def test_no_request_goes_to_the_member_that_leaves(server):
    etcd = SimulatedEtcd(server, leader=1)
    server.on("10.0.0.[12]:2379.*status", lambda _call: Fail() if server.asked("member/list") else USUAL)

    assert ("m3: no other voting member is healthy", [1, 2, 3]) == (error(remove(server)), list(etcd.members))


def test_check_mode_removes_nothing(server):
    SimulatedEtcd(server)

    assert (True, []) == (remove(server, check_mode=True)["changed"], server.changes)


@pytest.mark.parametrize(
    ("answers", "requests", "expected"),
    [
        pytest.param([Fail(), USUAL], 2, "", id="a lost connection"),
        pytest.param([(503, {"message": "unhealthy cluster"}), USUAL], 2, "", id="a transient rejection"),
        pytest.param([(404, {"message": "member not found"})], 1, "", id="removed meanwhile"),
        pytest.param(
            [(403, {"error": "permission denied"})],
            1,
            "m3: https://10.0.0.2:2379: permission denied",
            id="a permanent rejection",
        ),
        pytest.param([500], 1, "m3: https://10.0.0.2:2379: HTTP status 500", id="an error without a body"),
        pytest.param(
            [(503, {"message": "no leader"})], 4, "m3: https://10.0.0.2:2379: no leader", id="a rejection that stays"
        ),
    ],
)
def test_only_a_passing_fault_is_retried(server, answers, requests, expected):
    SimulatedEtcd(server)
    server.on("member/remove", *answers)

    assert expected == error(remove(server, timeout=1))
    assert requests == len(server.asked("member/remove"))


@pytest.mark.parametrize(
    ("down", "local", "expected"),
    [
        pytest.param([1], {}, "", id="the others have a quorum"),
        pytest.param([1, 2], {}, "rebuild m1: 1 of 3 voting members healthy, quorum 2", id="no quorum"),
        pytest.param(
            [1, 2], {"has_started": False}, "rebuild m1: 1 of 3 voting members healthy, quorum 2", id="never started"
        ),
        pytest.param([], {"status": {"leader": 0}}, "rebuild m1: it responds, but is unhealthy", id="it responds"),
    ],
)
def test_data_is_given_up_only_while_the_others_have_a_quorum(server, down, local, expected):
    etcd = SimulatedEtcd(server, leader=3)
    etcd.members[1] = Member(**local)
    for number in down:
        etcd.members[number].is_up = False
    server.put("/var/lib/etcd/member/snap/db")

    result = change(server, rebuild=True, check_mode=True)

    assert (expected, not expected) == (error(result), bool(result.get("changed")))


@pytest.mark.parametrize(
    ("is_up", "known_id", "expected"), [(True, "63", "member"), (False, "63", "damaged"), (False, "ff", "foreign")]
)
def test_only_a_member_that_is_down_is_rebuilt_and_only_from_the_known_cluster(server, is_up, known_id, expected):
    SimulatedEtcd(server).members[1].is_up = is_up
    server.put("/var/lib/etcd/member/snap/db")
    options = {"members": SERVERS, "member_name": "m1", "known_cluster_id": known_id, "rebuild": True}

    assert expected == server.run_module(etcd_cluster_info, **options)["member_state"]


@pytest.mark.parametrize(
    ("rebuild", "removed", "down", "expected"),
    [(False, [], [1], "member"), (True, [1], [], "damaged"), (True, [], [1, 2, 3], "damaged")],
)
def test_a_member_counts_as_damaged_only_on_request(server, rebuild, removed, down, expected):
    etcd = SimulatedEtcd(server)
    for number in down:
        etcd.members[number].is_up = False
    for number in removed:
        del etcd.members[number]
    server.put("/var/lib/etcd/member/snap/db")
    options = {"members": SERVERS, "member_name": "m1", "known_cluster_id": "63", "rebuild": rebuild}

    assert (expected == "damaged") == (server.run_module(etcd_cluster_info, **options)["member_state"] == "damaged")


@pytest.mark.parametrize(("name", "has_data"), [("member/snap/db", True), ("other", False)])
def test_only_the_directory_of_a_member_is_data(server, name, has_data):
    server.put(f"/var/lib/etcd/{name}")

    assert has_data == server.run_module(etcd_host_info, version="3.6.14", bin_dir="/bin")["has_data"]
