# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether a cluster keeps its quorum through a change of one member."""

from __future__ import annotations

from typing import NamedTuple, Optional

from .._base.errors import Problem

ADD = "add"
PROMOTE = "promote"
REMOVE = "remove"
STOP = "stop"


class Voters(NamedTuple):
    """The number of voting members, and of the healthy ones among them."""

    total: int
    healthy: int

    @property
    def quorum(self) -> int:
        """More than half (etcd FAQ, "What is failure tolerance?")."""
        return self.total // 2 + 1

    @property
    def spare(self) -> int:
        """How many more members may fail; negative if the quorum is lost."""
        return self.healthy - self.quorum

    def __str__(self) -> str:
        return f"{self.healthy} of {self.total} voting members healthy, quorum {self.quorum}"


def voters_after(voters: Voters, change: str, healthy: bool = True) -> Voters:
    """Return the voters after a change of a healthy or unhealthy member."""
    if change == PROMOTE:
        return Voters(voters.total + 1, voters.healthy + healthy)
    if change == REMOVE:
        return Voters(voters.total - 1, voters.healthy - healthy)
    if change == STOP:
        return Voters(voters.total, voters.healthy - healthy)
    return voters  # a new learner does not vote (etcd's design-learner.md)


def quorum_problem(voters: Voters, change: str, name: str, healthy: bool = True) -> Optional[Problem]:
    """Return a problem unless the cluster has a quorum before and after the change."""
    place = f"{change} {name}"
    if voters.spare < 0:
        expected = "enough members started again, or a restore from a snapshot (quorum.kube.etcd_restore)"
        return Problem(place, f"quorum is lost: {voters}", expected)
    after = voters_after(voters, change, healthy)
    if after.total == 0:
        return Problem(place, "it is the last voting member", "at least one that stays")
    if after.spare < 0:
        fix = "start the learner and the other members" if change == PROMOTE else "start or remove the failed members"
        return Problem(place, f"quorum would be lost: now {voters}; then {after}", f"a quorum: {fix} first")
    return None
