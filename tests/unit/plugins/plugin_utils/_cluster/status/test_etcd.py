# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of etcd and its backups."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.cluster import EtcdCluster, MemberStatus
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import Member, MemberList, parse_status
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.checks import etcd, hosts
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status

TOPOLOGY = {
    "bootstrap": "kubeadm",
    "control_plane": ["m1", "m2", "m3"],
    "nodes": [],
    "hosts": [],
    "etcd_mode": "external",
    "etcd_members": [{"name": f"m{number}", "address": f"10.0.0.{number}"} for number in (1, 2, 3)],
}

CHECK = "read its log, and check that the members reach each other"
KEEP = f"{CHECK}; keep its data, and see docs/etcd.md"


def view(down=(), numbers=(1, 2, 3), **status):
    members = [Member(str(number), f"m{number}", (f"https://10.0.0.{number}:2380",), (), False) for number in numbers]
    up = parse_status({"leader": 1, **status})
    statuses = [MemberStatus(member, None if member.name in down else up, "refused") for member in members]
    return EtcdCluster(MemberList("c", tuple(members)), tuple(statuses), ()).as_dict()


def context(option, *results):
    hosts = [{"host": {"health": {}}, option: result} for result in results]
    return StatusContext(TOPOLOGY, [host_status(f"m{n}", host) for n, host in enumerate(hosts, 1)])


CASES = {
    "healthy": ([view()], []),
    "no member in the run": ([{}], []),
    "the majority describes a partition": (
        [view(["m1", "m2"], leader=0), view(["m3"])],
        [(f"etcd on m3 is unhealthy: refused; {CHECK}; keep its data, and see docs/etcd.md")],
    ),
    "lost quorum": (
        [view(["m2", "m3"], leader=0)],
        [
            "etcd has lost its quorum: 1 of 3 members respond; see docs/etcd.md",
            f"etcd on m1 is unhealthy: no leader; {KEEP}",
            f"etcd on m2, m3 is unhealthy: refused; {KEEP}",
        ],
    ),
    "all down": (
        [EtcdCluster(None, (), ("refused",)).as_dict()],
        ["no etcd member responds: refused; see docs/etcd.md"],
    ),
    "an alarm is no lost quorum": (
        [view(errors=["memberID:2 alarm:NOSPACE "])],
        ["etcd on m1, m2, m3 is unhealthy: memberID:2 alarm:NOSPACE; run quorum.kube.etcd_maintenance"],
    ),
    "O20 the removal of a dead host is offered": (
        [view(["m4"], numbers=(1, 2, 3, 4))],
        [
            f"etcd on m4 is unhealthy: refused; {KEEP}",
            (
                "the etcd member m4 is not in the inventory; if it is off, run "
                "quorum.kube.remove_node -e kube_remove_node=m4 -e kube_remove_node_dead=true"
            ),
        ],
    ),
    "a removed and an unknown member": (
        [view(numbers=(1, 2, 4))],
        [
            "m3 is not a voting member of etcd; run quorum.kube.site",
            "the etcd member m4 is not in the inventory; add it, or see docs/etcd.md",
        ],
    ),
}


@pytest.mark.parametrize(("views", "expected"), CASES.values(), ids=CASES)
def test_members(views, expected):
    assert expected == list(map(str, etcd.members(context("etcd", *views))))


def test_shows_the_newest_backup_and_each_failing_one():
    results = {"age_seconds": 300000, "problems": ["failed"]}, {"age_seconds": 7300, "problems": []}, {"msg": "crash"}

    assert ["last good etcd backup: 2 h ago on m2"] == list(etcd.summary(context("backup", *results)))
    assert [
        "etcd backup on m1: failed (last good one: 3 days ago); run quorum.kube.etcd_backup",
        "etcd backup on m3: not checked: crash; run quorum.kube.etcd_backup",
    ] == list(map(str, etcd.backups(context("backup", *results))))


def test_shows_the_keys_of_a_previous_mesh():
    expected = ["m1 accepts SSH logins from n1, which the mesh excludes; run quorum.kube.ssh_trust"]

    assert expected == list(map(str, hosts.logins(context("logins", {"unexpected_sources": ["n1"]}))))


def test_the_table_shows_role_size_lag_certificates_and_health():
    members = view(["m3"], version="3.6.14")
    members["members"][0]["status"].update(leader=True, size=2 << 20, in_use=1, revision=640)
    members["members"][1]["status"].update(leader=False, size=12 << 20, in_use=1, revision=600)
    days = {"/etc/etcd/pki/ca.crt": 300, "/etc/etcd/pki/peer.crt": 9, "/etc/kubernetes/admin.conf": 3}
    files = [{"path": path, "seconds_left": left * 86400, "lifetime_seconds": 10**8} for path, left in days.items()]
    host = host_status("m1", {"etcd": members, "host": {"health": {"certificates": files}}})

    assert [
        "  etcd member  role      version  size    in use  revisions behind  first certificate  state",
        "  m1           leader    3.6.14   2 MiB   1 MiB   0                 expires in 9 days  healthy",
        "  m2           follower  3.6.14   12 MiB  1 MiB   40                -                  healthy",
        "  m3           -         -        -       -       -                 -                  refused",
    ] == etcd.member_table(StatusContext(TOPOLOGY, [host]))
