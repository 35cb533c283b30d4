# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the etcd settings that the inventory declares."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Mapping, Sequence
from typing import Any

from .._base.errors import Problem
from .flags import extra_flag_problems
from .urls import peer_url
from .versions import parse_version, support_problems

DeclaredMembers = Sequence[Mapping[str, Any]]

MAX_MEMBERS = 7  # more members slow down writes for little gain (etcd's faq.md)
_NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?")


def member_problems(members: DeclaredMembers, member_name: str, allow_even: bool = False) -> list[Problem]:
    """Return why these members cannot form a cluster that contains `member_name`."""
    names = [str(member["name"]) for member in members]
    problems = []
    for key in ("name", "address"):
        counts = Counter(str(member[key]) for member in members)
        repeated = [f"the {key} {value} {count} times" for value, count in counts.items() if count > 1]
        problems += [Problem("etcd_members", found, "unique names and addresses") for found in repeated]
    problems += [
        Problem("etcd_members", f"the name {name!r}", "letters, digits, '-', '_' and '.'")
        for name in sorted(set(names))
        if not _NAME.fullmatch(name)
    ]
    if member_name not in names:
        expected = f"one of etcd_members ({', '.join(names) or 'which is empty'})"
        problems.append(Problem("etcd_member_name", repr(member_name), expected))
    return problems + size_problems(len(set(names)), allow_even)


def size_problems(count: int, allow_even: bool) -> list[Problem]:
    """Return a problem if the number of members is too high, or even."""
    if count > MAX_MEMBERS:
        return [Problem("etcd_members", f"{count} members", f"at most {MAX_MEMBERS}")]
    if count and count % 2 == 0 and not allow_even:
        expected = f"an odd number: {count} members survive the loss of {(count - 1) // 2}, as {count - 1} do"
        return [Problem("etcd_members", f"{count} members", expected)]
    return []


def version_problems(version: str, extra_flags: Mapping[str, Any]) -> list[Problem]:
    """Return why a member must not run this version with these flags."""
    parsed = parse_version(version)
    return support_problems(version) + extra_flag_problems(extra_flags, parsed.major_minor if parsed else (0, 0))


def ca_host_problems(members: DeclaredMembers, ca_host: str, address: str, hosts: Container[str]) -> list[Problem]:
    """Return why a host must not store the CA key: it is unknown, or has the name or address of a member."""
    if ca_host != "localhost" and ca_host not in hosts:
        expected = "localhost, or a host of the inventory that is not a member"
        return [Problem("etcd_ca_host", f"{ca_host} is not in the inventory", expected)]
    if any(ca_host == member["name"] or address == member["address"] for member in members):
        return [Problem("etcd_ca_host", f"{ca_host} is a member", "localhost, or another host of the inventory")]
    return []


def restore_problems(
    snapshot: Mapping[str, Any], members: DeclaredMembers, cluster_name: str, other_cluster: bool = False
) -> list[str]:
    """Return why a snapshot must not be restored. `snapshot` is the backup script's report, empty in check mode.

    It belongs to this cluster if its metadata names no other cluster and it shares a member name or peer URL.
    """
    if "error" in snapshot:
        return [snapshot["error"]]
    if other_cluster or not snapshot:
        return []
    names = [member["name"] for member in members]
    urls = [url for member in snapshot["members"] for url in member["peer_urls"]]
    declared = {*names, *(peer_url(member["address"]) for member in members)}
    embedded = {*urls, *(member["name"] for member in snapshot["members"])}
    if snapshot["cluster"] in ("", cluster_name) and declared & embedded:
        return []
    found = f"{snapshot['cluster']} {', '.join(urls)}".strip()
    expected = f"{cluster_name} with {', '.join(names)}, or etcd_restore_other_cluster: true"
    return [f"the snapshot is from the cluster {found} (expected {expected})"]
