# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The etcd settings of an inventory."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.declared import (
    member_problems,
    restore_problems,
    version_problems,
)


def problems(members, member_name, version, even_members=False, extra_flags=None):
    return member_problems(members, member_name, even_members) + version_problems(version, extra_flags or {})


def declared(count):
    return [{"name": f"m{number}", "address": f"10.77.0.{number}"} for number in range(1, count + 1)]


@pytest.mark.parametrize("count", [1, 3, 5, 7])
def test_an_odd_number_of_members_is_a_cluster(count):
    assert [] == problems(declared(count), "m1", "3.6.14")


@pytest.mark.parametrize(
    ("expected", "members", "member_name", "version"),
    [
        pytest.param(
            ["etcd_members: 2 members (expected an odd number: 2 members survive the loss of 0, as 1 do)"],
            declared(2),
            "m1",
            "3.6.14",
            id="two",
        ),
        pytest.param(
            ["etcd_members: 4 members (expected an odd number: 4 members survive the loss of 1, as 3 do)"],
            declared(4),
            "m1",
            "3.6.14",
            id="four",
        ),
        pytest.param(["etcd_members: 9 members (expected at most 7)"], declared(9), "m1", "3.6.14", id="nine"),
        pytest.param(
            ["etcd_member_name: 'm1' (expected one of etcd_members (which is empty))"], [], "m1", "3.6.14", id="none"
        ),
        pytest.param(
            [
                "etcd_members: the name m1 2 times (expected unique names and addresses)",
                "etcd_members: the address 10.77.0.2 2 times (expected unique names and addresses)",
                "etcd_members: the name 'm,3' (expected letters, digits, '-', '_' and '.')",
                "etcd_member_name: 'm10' (expected one of etcd_members (m1, m1, m2, m,3))",
                'etcd_version: "3.6" is not an etcd version (expected three numbers such as 3.6.18)',
            ],
            [
                *declared(1),
                {"name": "m1", "address": "10.77.0.2"},
                {"name": "m2", "address": "10.77.0.2"},
                {"name": "m,3", "address": "10.77.0.3"},
            ],
            "m10",
            "3.6",
            id="E3: twice, at another's address, another's name, and a version that does not exist",
        ),
        pytest.param(
            [("etcd_version: 3.4.45 is not supported (expected one of the minor versions 3.5, 3.6, 3.7)")],
            declared(3),
            "m1",
            "3.4.45",
            id="E36: 3.4",
        ),
    ],
)
def test_returns_all_problems(expected, members, member_name, version):
    assert expected == [str(problem) for problem in problems(members, member_name, version)]


def test_checks_members_version_and_flags_together_E18():
    found = problems(declared(4), "m1", "3.5.2", extra_flags={"--name": "x"})

    assert ["etcd_members", "etcd_version", "etcd_extra_flags"] == [problem.place for problem in found]
    assert "3.5.2 is not safe: members hold different data after a crash (etcd#13766; fixed in 3.5.3)" in str(found[1])


def test_an_even_number_can_be_allowed():
    assert [] == problems(declared(4), "m1", "3.6.14", even_members=True)


def report(cluster, name, address):
    """Return the backup script's report of a drill."""
    return {"cluster": cluster, "members": [{"name": name, "peer_urls": [f"https://{address}:2380"]}], "revision": 5}


ELSEWHERE = "(expected example with m1, m2, m3, or etcd_restore_other_cluster: true)"


@pytest.mark.parametrize(
    ("expected", "snapshot"),
    [
        pytest.param([], report("example", "m1", "10.77.0.1"), id="its own"),
        pytest.param([], report("", "m1", "10.99.0.1"), id="a member by its name, and no record beside the snapshot"),
        pytest.param([], report("example", "old", "10.77.0.3"), id="a member by its peer URL"),
        pytest.param([], {}, id="nothing is tried in check mode"),
        pytest.param(["/a.db: it is cut"], {"error": "/a.db: it is cut"}, id="a trial that has failed"),
        pytest.param(
            [f"the snapshot is from the cluster elsewhere https://10.77.0.1:2380 {ELSEWHERE}"],
            report("elsewhere", "m1", "10.77.0.1"),
            id="another cluster's name beside the same members",
        ),
        pytest.param(
            [f"the snapshot is from the cluster https://10.77.0.11:2380 {ELSEWHERE}"],
            report("", "m11", "10.77.0.11"),
            id="members that are not declared",
        ),
    ],
)
def test_a_snapshot_must_be_from_the_same_cluster(expected, snapshot):
    assert expected == restore_problems(snapshot, declared(3), "example")


def test_other_cluster_never_allows_a_broken_snapshot():
    assert [] == restore_problems(report("elsewhere", "x1", "10.99.0.1"), declared(3), "example", other_cluster=True)
    assert ["it is cut"] == restore_problems({"error": "it is cut"}, declared(3), "example", other_cluster=True)
