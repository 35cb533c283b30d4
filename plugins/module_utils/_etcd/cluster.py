# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of all members of a cluster at one moment."""

from __future__ import annotations

from typing import Any, NamedTuple, Optional

from .members import EndpointStatus, Member, MemberList, health_error, leader_id


class MemberStatus(NamedTuple):
    """A member with its status, or with the error of the request for it."""

    member: Member
    status: Optional[EndpointStatus]
    request_error: str = ""

    @property
    def health_error(self) -> str:
        return health_error(self.status, self.request_error)

    def as_dict(self, leader: str) -> dict[str, Any]:
        """Return an entry of `members` of etcd_cluster_info; `leader` is the leader's ID."""
        status = {}
        if self.status:
            omitted = ("id", "cluster_id", "learner")
            status = {key: value for key, value in self.status._asdict().items() if key not in omitted}
            status.update(errors=list(self.status.errors), leader=bool(leader) and self.status.id == leader)
        return {
            **self.member._asdict(),
            "peer_urls": list(self.member.peer_urls),
            "client_urls": list(self.member.client_urls),
            "healthy": not self.health_error,
            "health_error": self.health_error,
            "status": status,
        }


class EtcdCluster(NamedTuple):
    """The members and their status. If no member responds, `member_list` is None and `errors` has the reasons."""

    member_list: Optional[MemberList]
    statuses: tuple[MemberStatus, ...]
    errors: tuple[str, ...]

    @property
    def leader(self) -> str:
        return leader_id([entry.status for entry in self.statuses])

    @property
    def unhealthy(self) -> list[str]:
        return [f"{entry.member}: {entry.health_error}" for entry in self.statuses if entry.health_error]

    @property
    def healthy(self) -> bool:
        return bool(self.leader) and not self.unhealthy

    @property
    def list_error(self) -> str:
        return f"cannot list the etcd members: {'; '.join(self.errors) or 'no member responds'}"

    def find(self, peer_url: str) -> Optional[MemberStatus]:
        """Return the member with exactly this peer URL."""
        return next((entry for entry in self.statuses if peer_url in entry.member.peer_urls), None)

    def healthy_voters(self, exclude_id: str = "") -> list[MemberStatus]:
        """Return the healthy voting members, optionally without one."""
        healthy = (entry for entry in self.statuses if not entry.health_error)
        return [entry for entry in healthy if not entry.member.learner and entry.member.id != exclude_id]

    def as_dict(self) -> dict[str, Any]:
        """Return the values of etcd_cluster_info."""
        listed = self.member_list
        return {
            "reachable": listed is not None,
            "cluster_id": listed.cluster_id if listed else "",
            "members": [entry.as_dict(self.leader) for entry in self.statuses],
            "leader": next((str(entry.member) for entry in self.statuses if entry.member.id == self.leader), ""),
            "quorum": {
                "voters": len(listed.voters) if listed else 0,
                "needed": listed.quorum if listed else 0,
                "healthy": len(self.healthy_voters()),
            },
            "healthy": self.healthy,
            "unhealthy": self.unhealthy,
            "errors": list(self.errors),
        }
