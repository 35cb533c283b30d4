# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The supported versions of etcd and their known issues."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import NamedTuple, Optional

from .._base.errors import Problem

MinorVersion = tuple[int, int]


class Version(NamedTuple):
    """A version of etcd."""

    major: int
    minor: int
    patch: int

    @property
    def major_minor(self) -> MinorVersion:
        return self.major, self.minor

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}.{self.patch}"


class KnownIssue(NamedTuple):
    """A bug in the patch versions from `first` up to, but not including, `fixed`."""

    minor: MinorVersion
    first: int
    fixed: int
    effect: str
    problem: str
    reference: str


DATA = "data"  # the version must not run
BLOCKS_ADD = "blocks add"
MEMBERS = "members"
OTHER = "other"

NEWEST = {(3, 5): Version(3, 5, 33), (3, 6): Version(3, 6, 18), (3, 7): Version(3, 7, 3)}
SUPPORTED = "one of the minor versions " + ", ".join(f"{major}.{minor}" for major, minor in NEWEST)

# From etcd's CHANGELOG-3.5.md to CHANGELOG-3.7.md, in the order of the fixes.
KNOWN_ISSUES = (
    KnownIssue((3, 5), 0, 3, DATA, "members hold different data after a crash", "etcd#13766"),
    KnownIssue((3, 5), 0, 5, DATA, "a single member acknowledges writes before they are on disk", "etcd#14424"),
    KnownIssue((3, 5), 0, 6, DATA, "revisions diverge after a crash during defragmentation", "etcd#14733"),
    KnownIssue((3, 5), 0, 14, DATA, "the revision goes back after a crash during compaction", "etcd#17865"),
    KnownIssue((3, 5), 1, 20, MEMBERS, "a promoted learner is a learner again after an upgrade", "etcd#19557"),
    KnownIssue((3, 5), 0, 23, DATA, "a snapshot that arrives during defragmentation corrupts the member", "etcd#20653"),
    KnownIssue((3, 5), 0, 26, MEMBERS, "removed members come back after the upgrade to 3.6", "etcd#20967"),
    KnownIssue((3, 5), 0, 28, OTHER, "a member that was paused serves stale reads", "etcd#21417"),
    KnownIssue((3, 5), 0, 30, BLOCKS_ADD, "no member can be added while another is down", "etcd#21669"),
    KnownIssue((3, 5), 0, 31, MEMBERS, "an update of a member's URL may promote a learner", "etcd#21737"),
    KnownIssue((3, 5), 0, 33, OTHER, "read access to one key reveals changes of later keys", "CHANGELOG-3.5"),
    KnownIssue((3, 6), 0, 4, DATA, "a learner cannot start, so no member can be added safely", "CHANGELOG-3.6"),
    KnownIssue((3, 6), 0, 5, DATA, "a snapshot that arrives during defragmentation corrupts the member", "etcd#20650"),
    KnownIssue((3, 6), 0, 9, OTHER, "a member that was paused serves stale reads", "etcd#21421"),
    KnownIssue((3, 6), 0, 11, BLOCKS_ADD, "no member can be added while another is down", "etcd#21667"),
    KnownIssue((3, 6), 0, 12, MEMBERS, "an update of a member's URL may promote a learner", "etcd#21736"),
    KnownIssue((3, 6), 0, 14, OTHER, "read access to one key reveals changes of later keys", "CHANGELOG-3.6"),
    KnownIssue((3, 7), 0, 1, OTHER, "a TLS handshake can take the server down", "GHSA-6vch-q96h-7gc3"),
)


def parse_version(text: str) -> Optional[Version]:
    """Parse three numbers with an optional leading v. Return None for anything else."""
    match = re.fullmatch(r"v?(\d{1,4})\.(\d{1,4})\.(\d{1,4})", text.strip())
    return Version(*map(int, match.groups())) if match else None


def format_minor(minor: MinorVersion) -> str:
    """Return a text such as "3.6"."""
    return f"{minor[0]}.{minor[1]}"


def describe_issues(version: Version, effect: str = "") -> str:
    """Return the known issues of a version, optionally only those with one effect; "" if there are none."""
    return "; ".join(
        f"{issue.problem} ({issue.reference}; fixed in {Version(*issue.minor, issue.fixed)})"
        for issue in KNOWN_ISSUES
        if issue.minor == version.major_minor and issue.first <= version.patch < issue.fixed
        if effect in ("", issue.effect)
    )


def support_problems(text: str) -> list[Problem]:
    """Return a problem if the version is malformed, is unsupported, or loses data."""
    version = parse_version(text)
    if version is None:
        return [Problem("etcd_version", f'"{text}" is not an etcd version', f"three numbers such as {NEWEST[3, 6]}")]
    if version.major_minor not in NEWEST:
        return [Problem("etcd_version", f"{version} is not supported", SUPPORTED)]
    if issues := describe_issues(version, DATA):
        return [Problem("etcd_version", f"{version} is not safe: {issues}", str(NEWEST[version.major_minor]))]
    return []


def add_problem(version: Version, down: Sequence[str]) -> Optional[Problem]:
    """Return a problem if this version cannot add a member while these members are down."""
    issues = describe_issues(version, BLOCKS_ADD)
    if not (down and issues):
        return None
    expected = f"all members up, the dead one removed, or an upgrade to {NEWEST[version.major_minor]} first"
    return Problem(f"etcd {version}", f"{issues}; down: {', '.join(down)}", expected)
