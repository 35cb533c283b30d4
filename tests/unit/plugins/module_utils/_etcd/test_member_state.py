# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a host in a cluster."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.cluster import EtcdCluster, MemberStatus
from ansible_collections.quorum.kube.plugins.module_utils._etcd.member_state import member_state, obsolete_data_state
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import Member, MemberList, parse_status
from ansible_collections.quorum.kube.plugins.module_utils._etcd.wal import Owner

URL = "https://10.77.0.1:2380"
OTHER = Member("a", "m10", ("https://10.77.0.11:2380",), ("https://10.77.0.11:2379",), False)
STARTED = Member("b", "m1", (URL,), ("https://10.77.0.1:2379",), False)
EXPECTED = Member("b", "", (URL,), (), True)


def cluster(*members):
    return MemberList("c", members)


@pytest.mark.parametrize(
    ("expected", "members", "has_data", "known_cluster_id"),
    [
        pytest.param("new", None, False, "", id="no cluster anywhere"),
        pytest.param("unknown", None, False, "c", id="a cluster on record that does not answer"),
        pytest.param("member", None, True, "c", id="data of its own, and no member responds"),
        pytest.param("member", None, True, "", id="the first start was killed after it began"),
        pytest.param("absent", cluster(OTHER), False, "c", id="E3: another member's address begins like this one's"),
        pytest.param("absent", cluster(OTHER), True, "c", id="removed, with its data"),
        pytest.param("joining", cluster(OTHER, EXPECTED), False, "c", id="added and not started"),
        pytest.param("member", cluster(OTHER, STARTED), True, "c", id="a member"),
        pytest.param("lost", cluster(OTHER, STARTED), False, "c", id="a member whose disk is new"),
    ],
)
def test_an_unreachable_cluster_is_not_a_missing_cluster(expected, members, has_data, known_cluster_id):
    assert expected == member_state(members, URL, has_data, known_cluster_id)


@pytest.mark.parametrize(
    ("expected", "members", "owner", "leader"),
    [
        pytest.param("", cluster(OTHER, STARTED), Owner("b", "c"), 10, id="a member"),
        pytest.param("removed", cluster(OTHER), Owner("b", "c"), 10, id="removed while it was down"),
        pytest.param("removed", cluster(OTHER, EXPECTED), Owner("d", "c"), 10, id="added again with its old data"),
        pytest.param("foreign", cluster(OTHER, STARTED), Owner("b", "e"), 10, id="data of another cluster"),
        pytest.param("", cluster(OTHER), Owner("b", "c"), 15, id="only a follower responds"),
        pytest.param("", cluster(OTHER), None, 10, id="an unreadable WAL"),
    ],
)
def test_data_is_obsolete_only_by_the_list_of_the_leader(expected, members, owner, leader):
    status = MemberStatus(OTHER, parse_status({"header": {"member_id": 10}, "leader": leader}))

    assert expected == obsolete_data_state(EtcdCluster(members, (status,), ()), owner)


def test_a_member_that_is_down_does_not_hide_the_leader():
    leader = MemberStatus(OTHER, parse_status({"header": {"member_id": 10}, "leader": 10}))
    found = EtcdCluster(cluster(OTHER, STARTED), (MemberStatus(STARTED, None, "down"), leader), ())

    assert ("removed", "m10") == (obsolete_data_state(found, Owner("d", "c")), found.as_dict()["leader"])
