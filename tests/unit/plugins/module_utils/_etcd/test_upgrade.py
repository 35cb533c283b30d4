# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans for upgrades and downgrades."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._etcd.cluster import EtcdCluster, MemberStatus
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import Member, MemberList, parse_status
from ansible_collections.quorum.kube.plugins.module_utils._etcd.upgrade import (
    UpgradePlan,
    plan_cluster_upgrade,
    plan_upgrade,
)

OLD = {"m1": "3.5.33", "m2": "3.5.33", "m3": "3.5.33"}
NEW = {"m1": "3.6.14", "m2": "3.6.14", "m3": "3.6.14"}
ENABLE = {"action": "ENABLE", "version": "3.5"}
CANCEL = {"action": "CANCEL"}
MIXED = {"m1": "3.5.33", "m2": "3.6.14", "m3": "3.6.14"}


@pytest.mark.parametrize(
    ("running", "target", "expected"),
    [
        pytest.param(NEW, "3.6.14", UpgradePlan("none", "3.6.14", (), False, False, ()), id="nothing to do"),
        pytest.param(
            OLD, "3.6.14", UpgradePlan("minor", "3.6.14", ("m1", "m2", "m3"), True, False, ()), id="3.5 to 3.6"
        ),
        pytest.param(NEW, "3.7.3", UpgradePlan("minor", "3.7.3", ("m1", "m2", "m3"), False, True, ()), id="3.6 to 3.7"),
        pytest.param(
            MIXED, "3.6.14", UpgradePlan("minor", "3.6.14", ("m1",), True, False, ()), id="a killed upgrade goes on"
        ),
        pytest.param(
            MIXED,
            "3.5.33",
            UpgradePlan("rollback", "3.5.33", ("m2", "m3"), False, False, ()),
            id="a started upgrade reverted",
        ),
        pytest.param(
            NEW,
            "3.5.33",
            UpgradePlan("downgrade", "3.5.33", ("m1", "m2", "m3"), False, False, (ENABLE,)),
            id="3.6 to 3.5",
        ),
        pytest.param(
            {"m1": "3.5.19"},
            "v3.5.33",
            UpgradePlan("patch", "3.5.33", ("m1",), False, False, ()),
            id="the cure within a line",
        ),
        pytest.param(
            {"m1": "3.6.14"}, "3.6.13", UpgradePlan("patch", "3.6.13", ("m1",), False, False, ()), id="an older patch"
        ),
    ],
)
def test_plans_the_step_to_a_version(running, target, expected):
    assert expected == plan_upgrade(running, target)


@pytest.mark.parametrize(
    ("running", "target", "enabled", "expected"),
    [
        pytest.param(NEW, "3.5.33", "", (ENABLE,), id="to be enabled"),
        pytest.param(NEW, "3.5.33", "3.5", (), id="enabled by a run that was killed"),
        pytest.param(MIXED, "3.5.33", "3.5", (), id="goes on"),
        pytest.param(OLD, "3.5.33", "3.5", (), id="there, before etcd has noticed"),
        pytest.param(NEW, "3.6.14", "3.5", (CANCEL,), id="obsolete, and no member has gone"),
        pytest.param(MIXED, "3.6.14", "3.5", (CANCEL,), id="obsolete, and a member has gone"),
        pytest.param(NEW, "3.7.3", "3.5", (CANCEL,), id="the other way"),
        pytest.param(NEW, "3.7.3", "", (), id="an upgrade is not enabled"),
    ],
)
def test_a_downgrade_is_enabled_once_and_canceled_if_obsolete(running, target, enabled, expected):
    assert expected == plan_upgrade(running, target, enabled).downgrade_requests


@pytest.mark.parametrize(
    ("running", "target", "expected"),
    [
        pytest.param(
            OLD,
            "3.7.3",
            "etcd_version: 3.7.3 is more than one minor version above 3.5 on m1, m2, m3 "
            "(expected one minor version at a time: 3.6.18 first)",
            id="two minor versions at once",
        ),
        pytest.param(
            {"m1": "3.5.33", "m2": "3.5.31"},
            "3.6.14",
            "m2: etcd 3.5.31: too old for 3.6: read access to one key reveals changes of later keys "
            "(CHANGELOG-3.5; fixed in 3.5.33) (expected 3.5.32 or newer on every member: upgrade to 3.5.33 first)",
            id="one member of 3.5 too old",
        ),
        pytest.param(
            {"m1": "3.6.10"},
            "3.7.3",
            "m1: etcd 3.6.10: too old for 3.7: no member can be added while another is down (etcd#21667; "
            "fixed in 3.6.11); "
            "an update of a member's URL may promote a learner (etcd#21736; fixed in 3.6.12); "
            "read access to one key reveals changes of later keys (CHANGELOG-3.6; fixed in 3.6.14) "
            "(expected 3.6.11 or newer on every member: upgrade to 3.6.18 first)",
            id="3.6 too old for 3.7",
        ),
        pytest.param(
            {"m1": "3.7.3"},
            "3.5.33",
            "etcd_version: 3.5.33 is more than one minor version below 3.7 "
            "(expected the previous minor version, or a restore from a snapshot)",
            id="back by two minor versions",
        ),
        pytest.param(
            {},
            "3.9.9",
            "etcd_version: 3.9.9 is not supported (expected one of the minor versions 3.5, 3.6, 3.7)\n"
            "members: none reports its version (expected running members; without any, restore first)",
            id="everything at once",
        ),
        pytest.param(
            {"m1": ""},
            "3.6.14",
            'm1: "" is not an etcd version (expected a member that reports its version)\n'
            "members: none reports its version (expected running members; without any, restore first)",
            id="a member that reports nothing",
        ),
    ],
)
def test_an_unsafe_step_is_rejected_e18(running, target, expected):
    with pytest.raises(InputError) as raised:
        plan_upgrade(running, target)

    assert expected == str(raised.value)


def test_a_version_with_membership_bugs_must_be_patched_first_e18():
    with pytest.raises(InputError) as raised:
        plan_upgrade({"m1": "3.5.19"}, "3.6.14")

    assert "a promoted learner is a learner again after an upgrade (etcd#19557; fixed in 3.5.20)" in str(raised.value)
    assert "removed members come back after the upgrade to 3.6 (etcd#20967; fixed in 3.5.26)" in str(raised.value)


def cluster(version, **status):
    member = Member("1", "m1", (), (), False)
    entry = MemberStatus(member, parse_status({"leader": "1", "version": version, **status}))
    return EtcdCluster(MemberList("c", (member,)), (entry,), ())


@pytest.mark.parametrize(
    ("state", "version", "message"),
    [
        (cluster(""), "3.5.2", r'is not safe.*\nm1: "" is not an etcd version.*\nmembers: none reports its version'),
        (cluster("3.6.14", errors=["alarm:CORRUPT"]), "3.7.3", "m1: alarm:CORRUPT .expected all members healthy"),
        (EtcdCluster(None, (), ("timed out",)), "3.7.3", "cannot list the etcd members: timed out"),
        (cluster("3.7.3"), "3.6.14", "below 3.7.3 .expected a newer version, or etcd_downgrade_allowed: true"),
    ],
)
def test_a_cluster_must_be_healthy_and_the_step_allowed(state, version, message):
    with pytest.raises(InputError, match=message):
        plan_cluster_upgrade(state, version, downgrade_allowed=False)


def test_the_plan_follows_the_status_of_the_members():
    downgrading = cluster("3.7.3", downgradeInfo={"enabled": True, "targetVersion": "3.6.0"})

    assert ("minor", "3.7.3", ("m1",), False, True, ()) == plan_cluster_upgrade(cluster("3.6.14"), "3.7.3", False)
    assert ("downgrade", "3.6.14", ("m1",), False, False, ()) == plan_cluster_upgrade(downgrading, "3.6.14", True)


def test_only_an_upgrade_needs_the_fixes_of_the_previous_minor_version():
    assert ["patch", "downgrade"] == [plan_upgrade({"m1": running}, "3.6.14").kind for running in ("3.6.5", "3.7.0")]
    assert not plan_upgrade({"m1": "3.7.0"}, "3.7.3").snapshot_wal
