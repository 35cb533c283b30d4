# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of a defragmentation."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.module_utils._etcd.defrag import Database, plan_defrag
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import Member

MIB = 1 << 20


def database(name, size=100, in_use=90, is_leader=False, full=False):
    return Database(Member(f"id-{name}", name, (), (), False), size * MIB, in_use * MIB, is_leader, full)


def describe(found):
    return [f"{step.verb} {step.member.name}" for step in found]


def test_an_alarm_is_cleared_in_the_safe_order_e21():
    databases = [database("m1", is_leader=True), database("m2", full=True), database("m3")]

    expected = ["compact m2", "defragment m2", "defragment m3", "defragment m1", "disarm m2"]
    assert expected == describe(plan_defrag(databases, 50, 0))


def test_alarms_are_disarmed_after_all_defragmentations_e21():
    databases = [database("m1", full=True), database("m2", full=True, is_leader=True)]

    expected = ["compact m1", "defragment m1", "defragment m2", "disarm m1", "disarm m2"]
    assert expected == describe(plan_defrag(databases, 50, 0))


def test_only_databases_with_enough_unused_space_are_defragmented():
    databases = [database("m1", 100, 40, is_leader=True), database("m2", 100, 50), database("m3", 100, 51)]

    assert ["defragment m2", "defragment m1"] == describe(plan_defrag(databases, 50, 0))


def test_small_files_are_left_alone():
    assert [] == describe(plan_defrag([database("m1", 10, 1)], 50, 16 * MIB))


def test_a_member_without_a_file_is_left_alone():
    assert [] == describe(plan_defrag([database("m1", 0, 0)], 50, 0))


def test_exactly_the_minimum_is_enough():
    assert ["defragment m1"] == describe(plan_defrag([database("m1", 32, 16)], 50, 16 * MIB))
