# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which members to defragment, and in which order."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from .cluster import EtcdCluster
from .members import Member, decimal_id


class Database(NamedTuple):
    """The database file of a member. Sizes are in bytes."""

    member: Member
    size: int
    in_use: int
    is_leader: bool
    nospace: bool

    @property
    def unused_percent(self) -> int:
        return 100 * (self.size - self.in_use) // self.size if self.size else 0


class Step(NamedTuple):
    """A request to a member: compact, defragment or disarm."""

    verb: str
    member: Member

    def __str__(self) -> str:
        return self.verb if self.verb == "compact" else f"{self.verb} {self.member}"


def blocking_errors(cluster: EtcdCluster) -> list[str]:
    """Return the health errors other than NOSPACE, which defragmentation fixes."""
    if cluster.member_list is None:
        return [cluster.list_error]
    return [
        f"{entry.member}: {entry.health_error}"
        for entry in cluster.statuses
        if not (entry.status and entry.status.leader and all("NOSPACE" in error for error in entry.status.errors))
    ]


def list_databases(cluster: EtcdCluster) -> list[Database]:
    """Return the database of each member that responds."""
    databases = []
    for member, status, dummy in cluster.statuses:
        if status:
            alarms = [error for error in status.errors if f"memberID:{decimal_id(member.id)} " in error]
            nospace = any("NOSPACE" in alarm for alarm in alarms)
            databases.append(Database(member, status.size, status.in_use, status.is_leader, nospace))
    return databases


def plan_defrag(databases: Sequence[Database], min_unused_percent: int, min_reclaimed_bytes: int) -> list[Step]:
    """Return the steps in order. Defragmentation blocks a member, so the leader comes last.

    A NOSPACE alarm is disarmed last, or it would return at once (etcd's op-guide/maintenance.md; etcd#16779).
    """
    ordered = sorted(databases, key=lambda db: (db.is_leader, str(db.member)))
    disarm = [Step("disarm", db.member) for db in ordered if db.nospace]
    if disarm:
        return [Step("compact", disarm[0].member), *(Step("defragment", db.member) for db in ordered), *disarm]
    return [
        Step("defragment", db.member)
        for db in ordered
        if db.unused_percent >= min_unused_percent and db.size - db.in_use >= min_reclaimed_bytes
    ]
