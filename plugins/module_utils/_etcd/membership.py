# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan how a host joins a cluster, and how a member leaves it."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple, Optional

from .._base.errors import InputError, Problem
from .cluster import EtcdCluster
from .members import Member, MemberList, by_id, by_peer_url
from .quorum import ADD, PROMOTE, REMOVE, Voters, quorum_problem
from .versions import Version, add_problem, parse_version

START = "start"


class MembershipChange(NamedTuple):
    """One step. `target` is a member ID for `remove`, otherwise a peer URL."""

    verb: str
    target: str


class MembershipView(NamedTuple):
    """The members, the IDs of the healthy and the reachable ones, and the oldest running version."""

    member_list: MemberList
    healthy: Collection[str]
    reachable: Collection[str]
    oldest: Optional[Version] = None

    @property
    def voters(self) -> Voters:
        voters = self.member_list.voters
        return Voters(len(voters), sum(member.id in self.healthy for member in voters))

    def without(self, removed: Member) -> MembershipView:
        """Return the view after a removal."""
        members = tuple(member for member in self.member_list.members if member.id != removed.id)
        return self._replace(member_list=self.member_list._replace(members=members))


def membership_view(cluster: EtcdCluster) -> MembershipView:
    """Return the input of the plans. Raise InputError if no member responds."""
    if cluster.member_list is None:
        raise InputError([Problem("members", cluster.list_error, "a running cluster")])
    versions = {entry.member.id: parse_version(entry.status.version) for entry in cluster.statuses if entry.status}
    healthy = {entry.member.id for entry in cluster.statuses if not entry.health_error}
    oldest = min(filter(None, versions.values()), default=None)
    return MembershipView(cluster.member_list, healthy, set(versions), oldest)


def plan_join(view: MembershipView, name: str, url: str, has_data: bool) -> list[MembershipChange]:
    """Return the steps that make a host a voting member. Raise InputError if they are unsafe.

    A dead predecessor is removed first, and the host joins as a learner (etcd's op-guide/runtime-configuration.md).
    """
    add, start, promote = (MembershipChange(verb, url) for verb in (ADD, START, PROMOTE))
    local = by_peer_url(view.member_list.members, url)
    if local and (has_data or not local.client_urls):  # a member already, or an interrupted join
        steps = [] if local.client_urls else [start]
        return [*steps, promote] if local.learner else steps
    # The same peer URL with its data lost, or the same name at another address.
    predecessors = [old for old in view.member_list.members if url in old.peer_urls or (name and old.name == name)]
    for old in predecessors:
        if problem := _replacement_problem(view, old, has_data):
            raise InputError([problem])
        view = view.without(old)
    if problems := _add_problems(view, name):
        raise InputError(problems)
    return [*(MembershipChange(REMOVE, old.id) for old in predecessors), add, start, promote]


def plan_rebuild(view: MembershipView, name: str, url: str) -> list[MembershipChange]:
    """Return the steps that follow once the data of a host is moved aside. Raise InputError if that is unsafe.

    The data may be the last copy of a write, unless the other members have a quorum without it.
    """
    local = by_peer_url(view.member_list.members, url)
    if local and local.id in view.reachable:
        expected = "a stopped member: a rebuild repairs neither a network nor an alarm; see docs/etcd.md"
        raise InputError([Problem(f"rebuild {name}", "it responds, but is unhealthy", expected)])
    if view.voters.spare < 0:
        expected = "a healthy quorum of the others: start them, or restore a snapshot (quorum.kube.etcd_restore)"
        raise InputError([Problem(f"rebuild {name}", str(view.voters), expected)])
    return plan_join(view, name, url, has_data=False)


def rebuild_command(name: str) -> str:
    """Return the playbook and the argument that rebuild a member from the others."""
    return f"quorum.kube.etcd -e kube_etcd_rebuild={name}"


def plan_removal(view: MembershipView, target: str) -> list[MembershipChange]:
    """Return the step that removes the member with exactly this ID, peer URL or name. Raise InputError if unsafe."""
    members = view.member_list.members
    unique = by_id(members, target) or by_peer_url(members, target)
    matches = [unique] if unique else [member for member in members if member.name == target]
    if len(matches) > 1:
        ids = ", ".join(member.id for member in matches)
        raise InputError([Problem("member", f"{target} is the name of {ids}", "an ID or a peer URL")])
    for member in matches:
        if not member.learner and (problem := quorum_problem(view.voters, REMOVE, target, member.id in view.healthy)):
            raise InputError([problem])
    return [MembershipChange(REMOVE, member.id) for member in matches]


def initial_cluster(members: Sequence[Member], name: str, url: str) -> str:
    """Return `--initial-cluster` for a joining member. etcd compares only the URLs (ValidateClusterAndAssignIDs)."""
    pairs = [
        (name if peer == url else member.name or member.id, peer) for member in members for peer in member.peer_urls
    ]
    return ",".join(map("=".join, sorted(pairs)))


def _replacement_problem(view: MembershipView, old: Member, has_data: bool) -> Optional[Problem]:
    urls = ", ".join(old.peer_urls)
    if old.id in view.reachable:
        found = f"member {old.id} at {urls} responds, and would be replaced"
        return Problem(old.name, found, "it stopped, or another name for this host")
    if has_data:
        found = f"the host has a data directory, and member {old.id} of the same name is at {urls}"
        return Problem(old.name, found, "the peer URL that the cluster knows, or the data directory moved aside")
    return None if old.learner else quorum_problem(view.voters, REMOVE, old.name, healthy=False)


def _add_problems(view: MembershipView, name: str) -> list[Problem]:
    down = [str(member) for member in view.member_list.voters if member.id not in view.healthy]
    problems = [quorum_problem(view.voters, ADD, name), add_problem(view.oldest, down) if view.oldest else None]
    if learners := ", ".join(str(member) for member in view.member_list.members if member.learner):
        expected = "one at a time: promote or remove it first"
        problems.append(Problem(f"add {name}", f"{learners} is still a learner", expected))
    return [problem for problem in problems if problem]
