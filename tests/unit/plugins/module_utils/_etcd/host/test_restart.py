# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a member may restart. The scenario etcd restarts real ones."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.cluster import EtcdCluster, MemberStatus
from ansible_collections.quorum.kube.plugins.module_utils._etcd.host.restart import RestartError, check_restart
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import EndpointStatus, Member, MemberList

URL = "https://10.77.0.1:2380"


def member(number, leader="a", error="", **changes):
    identity = "abc"[number - 1]
    urls = (f"https://10.77.0.{number}:2380",), (f"https://10.77.0.{number}:2379",)
    status = EndpointStatus(identity, "c1", "3.6.14", leader, 2, 9, 9, 5, 100, 50, False, ())
    return MemberStatus(
        Member(identity, f"m{number}", *urls, False), None if error else status._replace(**changes), error
    )


def cluster(*members, reasons=()):
    return EtcdCluster(MemberList("c1", tuple(one.member for one in members)), members, reasons)


HEALTHY = cluster(member(1), member(2), member(3))


def test_E24_a_member_may_restart_while_all_others_are_healthy():
    assert member(1) == check_restart(HEALTHY, URL, 3)


def test_an_unhealthy_member_may_restart():
    unhealthy = member(1, error="Connection refused")

    assert unhealthy == check_restart(cluster(unhealthy, member(2), member(3)), URL, 3)


@pytest.mark.parametrize(
    ("expected", "seen"),
    [
        pytest.param(
            "m2: Connection refused; m3: no leader (expected all other members healthy)",
            cluster(member(1), member(2, error="Connection refused"), member(3, leader="")),
            id="others that are down or know no leader",
        ),
        pytest.param(
            "m3: alarm:NOSPACE (expected all other members healthy)",
            cluster(member(1), member(2), member(3, errors=("alarm:NOSPACE",))),
            id="an alarm",
        ),
        pytest.param(
            "cannot list the etcd members: m1: refused; m2: refused",
            EtcdCluster(None, (), ("m1: refused", "m2: refused")),
            id="no member responds",
        ),
    ],
)
def test_E24_no_restart_while_another_member_is_unhealthy(expected, seen):
    with pytest.raises(RestartError) as raised:
        check_restart(seen, URL, 3)

    assert expected == str(raised.value)


def test_a_single_member_may_restart_while_unreachable():
    assert check_restart(EtcdCluster(None, (), ("m1: refused",)), URL, 1) is None


def test_the_result_for_a_healthy_cluster():
    found = HEALTHY.as_dict()

    assert (True, True, "c1", "m1", {"voters": 3, "needed": 2, "healthy": 3}, []) == tuple(
        found[key] for key in ("reachable", "healthy", "cluster_id", "leader", "quorum", "unhealthy")
    )
    assert {
        "id": "b",
        "name": "m2",
        "peer_urls": ["https://10.77.0.2:2380"],
        "client_urls": ["https://10.77.0.2:2379"],
        "learner": False,
        "healthy": True,
        "health_error": "",
        "status": {
            "version": "3.6.14",
            "leader": False,
            "term": 2,
            "log_index": 9,
            "applied": 9,
            "revision": 5,
            "size": 100,
            "in_use": 50,
            "errors": [],
            "downgrade": "",
        },
    } == found["members"][1]


def test_E13_one_unreachable_member_makes_the_cluster_unhealthy():
    found = cluster(member(1), member(2, error="timed out"), member(3)).as_dict()

    assert (False, ["m2: timed out"], {"voters": 3, "needed": 2, "healthy": 2}, {}) == (
        found["healthy"],
        found["unhealthy"],
        found["quorum"],
        found["members"][1]["status"],
    )


def test_the_result_for_an_unreachable_cluster():
    found = EtcdCluster(None, (), ("m1: refused",)).as_dict()

    assert (False, False, "", [], ["m1: refused"]) == tuple(
        found[key] for key in ("reachable", "healthy", "leader", "members", "errors")
    )
