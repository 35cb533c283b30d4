# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is wrong with the members that the inventory declares."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Mapping, Sequence
from typing import Any, Optional

from .._kube.api.errors import Problem
from .flags import unfit
from .urls import peer_url
from .versions import parse_version, run_problems

_NAME = re.compile(r"[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?")
MAX_MEMBERS = 7  # more members make writes slower and survive what seldom happens (etcd v3.6 documentation, faq.md)


def problems(
    members: Sequence[Mapping[str, Any]],
    own: str,
    version: str,
    even_members: bool = False,
    extra_flags: Optional[Mapping[str, Any]] = None,
) -> list[Problem]:
    """Every mistake at once; nothing when a cluster can be made of these members."""
    names = [str(member["name"]) for member in members]
    addresses = [str(member["address"]) for member in members]
    found = [
        Problem("etcd_members", f"{label} {text} {count} times", "each member once, at an address of its own")
        for label, texts in (("the name", names), ("the address", addresses))
        for text, count in Counter(texts).items()
        if count > 1
    ]
    found += [
        Problem("etcd_members", f"the name {name!r}", "letters, digits, '-', '_' and '.'")
        for name in sorted(set(names))
        if not _NAME.fullmatch(name)
    ]
    if own not in names:
        found.append(
            Problem("etcd_member_name", repr(own), f"one of etcd_members ({', '.join(names) or 'which is empty'})")
        )
    return found + size_problems(len(set(names)), even_members) + version_problems(version, extra_flags or {})


def size_problems(count: int, even_members: bool) -> list[Problem]:
    """Why so many members are refused: too many, or an even number, which survives no more losses than one less."""
    if count > MAX_MEMBERS:
        return [Problem("etcd_members", f"{count} members", f"at most {MAX_MEMBERS}")]
    if count and count % 2 == 0 and not even_members:
        survives = (count - 1) // 2
        expected = f"an odd number: {count} members survive the loss of {survives}, as {count - 1} do"
        return [Problem("etcd_members", f"{count} members", expected)]
    return []


def version_problems(version: str, extra_flags: Mapping[str, Any]) -> list[Problem]:
    """Why no member may run this release with these flags."""
    known = parse_version(version)
    return run_problems(version) + unfit(extra_flags, known.line if known else (0, 0))


def ca_host_problems(
    members: Sequence[Mapping[str, Any]], keeper: str, address: str, hosts: Container[str]
) -> list[Problem]:
    """Why this host may not keep the authority's key: it is unknown, or a member, by its name or by its address."""
    if keeper != "localhost" and keeper not in hosts:
        return [
            Problem(
                "etcd_ca_host",
                f"{keeper} is not in the inventory",
                "localhost, or a host of the inventory that is not a member",
            )
        ]
    if any(keeper == member["name"] or address == member["address"] for member in members):
        return [Problem("etcd_ca_host", f"{keeper} is a member", "localhost, or another host of the inventory")]
    return []


def restore_problems(
    told: Mapping[str, Any], members: Sequence[Mapping[str, Any]], cluster: str, foreign: bool = False
) -> list[str]:
    """Why no restore of these members may begin, by what the backup program tells of the snapshot that it has tried.

    The snapshot is theirs when no other cluster's name stands beside it, and one of the members that its own pages name
    is declared, by its name or by its peer URL. In check mode nothing is told, and nothing speaks against it.
    """
    if "error" in told:
        return [told["error"]]
    if foreign or not told:
        return []
    names = [member["name"] for member in members]
    urls = [url for member in told["members"] for url in member["peer_urls"]]
    ours = {*names, *(peer_url(member["address"]) for member in members)}
    theirs = {*urls, *(member["name"] for member in told["members"])}
    if told["cluster"] in ("", cluster) and ours & theirs:
        return []
    found = f"{told['cluster']} {', '.join(urls)}".strip()
    wanted = f"{cluster} with {', '.join(names)}"
    return [f"it is of the cluster {found} (expected one of {wanted}, or etcd_restore_other_cluster: true)"]
