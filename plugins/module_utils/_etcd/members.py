# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse the member list and the endpoint status of etcd's JSON gateway.

The gateway encodes 64-bit numbers as decimal strings and omits zero values (dev-guide/api_grpc_gateway.md).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Optional


class Member(NamedTuple):
    """An entry of the member list. `name` and `client_urls` are empty until its first start."""

    id: str
    name: str
    peer_urls: tuple[str, ...]
    client_urls: tuple[str, ...]
    learner: bool

    def __str__(self) -> str:
        return self.name or ", ".join(self.peer_urls)


class MemberList(NamedTuple):
    """The members of a cluster, sorted by name."""

    cluster_id: str
    members: tuple[Member, ...]

    @property
    def voters(self) -> tuple[Member, ...]:
        return tuple(member for member in self.members if not member.learner)

    @property
    def quorum(self) -> int:
        return len(self.voters) // 2 + 1


class EndpointStatus(NamedTuple):
    """The status that a member reports. Sizes are in bytes."""

    id: str
    cluster_id: str
    version: str
    leader: str  # empty without a leader
    term: int
    log_index: int
    applied: int
    revision: int
    size: int
    in_use: int
    learner: bool
    errors: tuple[str, ...]
    downgrade: str = ""  # the target minor version of an enabled downgrade; etcd 3.5 does not report it

    @property
    def is_leader(self) -> bool:
        return self.leader == self.id != ""


def hex_id(number: Any) -> str:
    """Return an ID as etcdctl prints it, or "" for 0."""
    value = int(number or 0)
    return f"{value:x}" if value else ""


def decimal_id(member_id: str) -> str:
    """Return a hexadecimal ID as the gateway expects it."""
    return str(int(member_id, 16))


def parse_members(response: Mapping[str, Any]) -> MemberList:
    """Parse the response of /v3/cluster/member/list."""
    members = [
        Member(
            id=hex_id(entry.get("ID")),
            name=str(entry.get("name", "")),
            peer_urls=tuple(entry.get("peerURLs", ())),
            client_urls=tuple(entry.get("clientURLs", ())),
            learner=bool(entry.get("isLearner", False)),
        )
        for entry in response.get("members", ())
    ]
    members.sort(key=lambda member: (member.name, member.id))
    return MemberList(hex_id(response.get("header", {}).get("cluster_id")), tuple(members))


def parse_status(response: Mapping[str, Any]) -> EndpointStatus:
    """Parse the response of /v3/maintenance/status."""
    header, downgrade = response.get("header", {}), response.get("downgradeInfo", {})
    return EndpointStatus(
        id=hex_id(header.get("member_id")),
        cluster_id=hex_id(header.get("cluster_id")),
        version=str(response.get("version", "")),
        leader=hex_id(response.get("leader")),
        term=int(response.get("raftTerm", 0)),
        log_index=int(response.get("raftIndex", 0)),
        applied=int(response.get("raftAppliedIndex", 0)),
        revision=int(header.get("revision", 0)),
        size=int(response.get("dbSize", 0)),
        in_use=int(response.get("dbSizeInUse", 0)),
        learner=bool(response.get("isLearner", False)),
        errors=tuple(response.get("errors", ())),
        downgrade=".".join(downgrade.get("targetVersion", "").split(".")[:2]) if downgrade.get("enabled") else "",
    )


def by_peer_url(members: Iterable[Member], url: str) -> Optional[Member]:
    """Return the member with exactly this peer URL: 10.0.0.1 must not match 10.0.0.11."""
    return next((member for member in members if url in member.peer_urls), None)


def by_id(members: Iterable[Member], member_id: str) -> Optional[Member]:
    """Return the member with exactly this ID."""
    return next((member for member in members if member.id == member_id), None)


def health_error(status: Optional[EndpointStatus], request_error: str = "") -> str:
    """Return why a member is unhealthy, or "". Its errors include the alarms NOSPACE and CORRUPT."""
    if status is None:
        return request_error or "no response"
    return "; ".join(status.errors) if status.leader else "no leader"


def leader_id(statuses: Sequence[Optional[EndpointStatus]]) -> str:
    """Return the ID of the leader of the highest term, or ""."""
    known = [status for status in statuses if status and status.leader]
    return max(known, key=lambda status: status.term).leader if known else ""


def lag(statuses: Sequence[Optional[EndpointStatus]], local: EndpointStatus) -> int:
    """Return how many Raft entries `local` is behind the most advanced member."""
    return max(status.applied for status in (local, *statuses) if status) - local.applied
