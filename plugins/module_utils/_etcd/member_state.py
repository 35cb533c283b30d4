# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a host starts a cluster, joins one, or is a member."""

from __future__ import annotations

from typing import Optional

from .cluster import EtcdCluster
from .members import MemberList, by_id, by_peer_url
from .wal import Owner


def member_state(member_list: Optional[MemberList], peer_url: str, has_data: bool, known_cluster_id: str) -> str:
    """Return the `member_state` of etcd_cluster_info. `member_list` is None if no member responds."""
    if member_list is None:
        if has_data:
            return "member"
        # A known cluster may only be down, so the host must not start a second one.
        return "unknown" if known_cluster_id else "new"
    member = by_peer_url(member_list.members, peer_url)
    if member is None:
        return "absent"
    if has_data:
        return "member"
    return "lost" if member.client_urls else "joining"


def obsolete_data_state(cluster: EtcdCluster, owner: Optional[Owner]) -> str:
    """Return `removed` or `foreign` if the cluster never accepts the data of `owner`, otherwise "".

    Only the member list of a leader is current, so nothing is obsolete unless one responds.
    """
    has_leader = any(entry.status and entry.status.is_leader for entry in cluster.statuses)
    if owner is None or cluster.member_list is None or not has_leader:
        return ""
    if owner.cluster != cluster.member_list.cluster_id:
        return "foreign"
    return "" if by_id(cluster.member_list.members, owner.member) else "removed"
