# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans for joins and removals."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import Member, MemberList
from ansible_collections.quorum.kube.plugins.module_utils._etcd.membership import (
    MembershipChange,
    MembershipView,
    initial_cluster,
    plan_join,
    plan_removal,
)
from ansible_collections.quorum.kube.plugins.module_utils._etcd.versions import parse_version


def peer(number):
    return f"https://10.77.0.{number}:2380"


def member(member_id, name, number, learner=False, started=True):
    urls = (f"https://10.77.0.{number}:2379",) if started else ()
    return Member(member_id, name, (peer(number),), urls, learner)


M1, M2, M10 = member("a", "m1", 1), member("b", "m2", 2), member("c", "m10", 11)


def view(*members, down=(), oldest="3.6.14"):
    up = {one.id for one in members} - set(down)
    return MembershipView(MemberList("f", members), up, up, parse_version(oldest))


@pytest.mark.parametrize(
    ("cluster", "name", "number", "has_data", "expected"),
    [
        pytest.param(view(M1, M2, M10), "m3", 3, False, ["add", "start", "promote"], id="a new host"),
        pytest.param(view(M1, M2, M10), "m1", 1, True, [], id="a member already"),
        pytest.param(
            view(M1, M2, M10, down="b"),
            "m2",
            2,
            False,
            ["remove b", "add", "start", "promote"],
            id="the same name, data lost",
        ),
        pytest.param(
            view(M1, M2, M10, down="b"),
            "m2",
            22,
            False,
            ["remove b", "add", "start", "promote"],
            id="the name at another address",
        ),
        pytest.param(
            view(M1, M2, M10, down="b"), "m3", 3, False, ["add", "start", "promote"], id="while another is down"
        ),
        pytest.param(
            view(M1, M2, member("d", "", 3, learner=True, started=False), down="d"),
            "m3",
            3,
            False,
            ["start", "promote"],
            id="killed after add",
        ),
        pytest.param(
            view(M1, M2, member("d", "m3", 3, learner=True)), "m3", 3, True, ["promote"], id="killed before promote"
        ),
        pytest.param(
            view(M1, M2, member("d", "", 3, started=False), down="d"),
            "m3",
            3,
            False,
            ["start"],
            id="added as a voter by hand",
        ),
    ],
)
def test_the_steps_until_a_host_votes(cluster, name, number, has_data, expected):
    steps = [
        MembershipChange(*text.split()) if " " in text else MembershipChange(text, peer(number)) for text in expected
    ]

    assert steps == plan_join(cluster, name, peer(number), has_data)


@pytest.mark.parametrize(
    ("cluster", "name", "number", "expected"),
    [
        pytest.param(
            view(M1, M2, M10),
            "m2",
            22,
            "m2: member b at https://10.77.0.2:2380 responds, and would be replaced "
            "(expected it stopped, or another name for this host)",
            id="the name of a living member",
        ),
        pytest.param(
            view(M1, M2, M10, down="bc"),
            "m3",
            3,
            "add m3: quorum is lost: 1 of 3 voting members healthy, quorum 2 "
            "(expected enough members started again, or a restore from a snapshot (quorum.kube.etcd_restore))",
            id="quorum is lost",
        ),
        pytest.param(
            view(M1, M2, M10, down="c", oldest="3.6.10"),
            "m3",
            3,
            "etcd 3.6.10: no member can be added while another is down (etcd#21667; fixed in 3.6.11); down: m10 "
            "(expected all members up, the dead one removed, or an upgrade to 3.6.18 first)",
            id="a version that cannot, E22",
        ),
        pytest.param(
            view(M1, M2, M10, down="c", oldest="3.5.29"),
            "m3",
            3,
            "etcd 3.5.29: no member can be added while another is down (etcd#21669; fixed in 3.5.30); down: m10 "
            "(expected all members up, the dead one removed, or an upgrade to 3.5.33 first)",
            id="a version of 3.5 that cannot, E22",
        ),
        pytest.param(
            view(M1, M2, member("d", "m4", 4, learner=True)),
            "m3",
            3,
            "add m3: m4 is still a learner (expected one at a time: promote or remove it first)",
            id="another learner",
        ),
    ],
)
def test_an_unsafe_join_is_rejected_e9(cluster, name, number, expected):
    with pytest.raises(InputError) as raised:
        plan_join(cluster, name, peer(number), has_data=False)

    assert expected == str(raised.value)


def test_data_of_a_member_that_the_cluster_knows_elsewhere_is_not_overwritten():
    with pytest.raises(
        InputError, match="expected the peer URL that the cluster knows, or the data directory moved aside"
    ):
        plan_join(view(M1, M2, M10, down="b"), "m2", peer(22), has_data=True)


@pytest.mark.parametrize("target", ["m1", "a", peer(1)])
def test_exactly_the_member_that_is_named_leaves_e3(target):
    assert [MembershipChange("remove", "a")] == plan_removal(view(M1, M2, M10), target)


@pytest.mark.parametrize("target", ["m", "m100", "https://10.77.0.1:238", "10.77.0.1", "aa"])
def test_a_partial_name_or_address_matches_no_member_e3(target):
    assert [] == plan_removal(view(M1, M2, M10), target)


def test_a_member_whose_loss_costs_quorum_stays_e9():
    with pytest.raises(InputError) as raised:
        plan_removal(view(M1, M2, M10, down="c"), "m1")

    expected = (
        "remove m1: quorum would be lost: now 2 of 3 voting members healthy, quorum 2; "
        "then 1 of 2 voting members healthy, quorum 2 (expected a quorum: start or remove the failed members first)"
    )
    assert expected == str(raised.value)


def test_the_dead_one_and_a_learner_leave_at_any_time_e9():
    assert [MembershipChange("remove", "c")] == plan_removal(view(M1, M2, M10, down="c"), "m10")
    assert [MembershipChange("remove", "d")] == plan_removal(
        view(M1, member("d", "m4", 4, learner=True), down="d"), "m4"
    )


def test_an_ambiguous_name_is_rejected():
    with pytest.raises(InputError, match="m1 is the name of a, b"):
        plan_removal(view(M1, member("b", "m1", 2)), "m1")


def test_the_initial_cluster_has_all_urls_e5():
    members = [M10, M1, member("d", "", 3, learner=True, started=False), member("e", "", 4, started=False)]

    expected = f"e={peer(4)},m1={peer(1)},m10={peer(11)},m3={peer(3)}"
    assert expected == initial_cluster(members, "m3", peer(3))
