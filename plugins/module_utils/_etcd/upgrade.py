# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan an upgrade or downgrade of etcd, one minor version at a time."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from .._base.errors import InputError, Problem
from .cluster import EtcdCluster
from .versions import NEWEST, SUPPORTED, Version, describe_issues, format_minor, parse_version, support_problems

# What all members must run before each minor version (etcd's upgrades/upgrade_3_6.md and upgrade_3_7.md).
PREREQUISITES = {(3, 6): Version(3, 5, 32), (3, 7): Version(3, 6, 11)}


class UpgradePlan(NamedTuple):
    """The steps to another version; see the return values of etcd_upgrade_info."""

    kind: str
    target: str
    members: tuple[str, ...]
    check_v2store: bool
    snapshot_wal: bool
    downgrade_requests: tuple[Mapping[str, str], ...]


def plan_cluster_upgrade(cluster: EtcdCluster, version: str, downgrade_allowed: bool) -> UpgradePlan:
    """Return the plan for a cluster. Raise InputError if it is unhealthy, or the change is unsafe or not allowed."""
    if not cluster.healthy:
        found = "; ".join(cluster.unhealthy) or cluster.list_error
        raise InputError([Problem("members", found, "all members healthy before an upgrade")])
    statuses = {entry.member.name: entry.status for entry in cluster.statuses if entry.status}
    running = {name: status.version for name, status in statuses.items()}
    plan = plan_upgrade(running, version, max(status.downgrade for status in statuses.values()))
    if plan.kind == "downgrade" and not downgrade_allowed:
        found = f"{version} is a minor version below {', '.join(sorted(set(running.values())))}"
        raise InputError([Problem("etcd_version", found, "a newer version, or etcd_downgrade_allowed: true")])
    return plan


def plan_upgrade(running: Mapping[str, str], version: str, enabled_downgrade: str = "") -> UpgradePlan:
    """Return the plan for members with these versions, by name. Raise InputError if etcd does not support it.

    `enabled_downgrade` is the target minor version of a downgrade that an interrupted run has enabled.
    """
    target = parse_version(version)
    versions = {name: parsed for name, text in running.items() if (parsed := parse_version(text))}
    problems = support_problems(version) + [
        Problem(name, f'"{text}" is not an etcd version', "a member that reports its version")
        for name, text in running.items()
        if name not in versions
    ]
    if not versions:
        problems.append(Problem("members", "none reports its version", "running members; without any, restore first"))
    if problems or target is None:
        raise InputError(problems)
    kind = _kind(min(versions.values()), max(versions.values()), target)
    if problems := _path_problems(kind, versions, target):
        raise InputError(problems)
    return UpgradePlan(
        kind=kind,
        target=str(target),
        members=tuple(name for name in sorted(versions) if versions[name] != target),
        check_v2store=kind == "minor" and target.major_minor == (3, 6),
        snapshot_wal=kind == "minor" and target.major_minor == (3, 7),
        downgrade_requests=_downgrade_requests(kind, enabled_downgrade, format_minor(target.major_minor)),
    )


def _kind(oldest: Version, newest: Version, target: Version) -> str:
    # The cluster version is the minor version of the oldest member (etcd's server/etcdserver/version).
    if oldest == newest == target:
        return "none"
    if oldest.major_minor != target.major_minor:
        return "minor" if oldest < target else "downgrade"
    return "rollback" if newest.major_minor > target.major_minor else "patch"


def _path_problems(kind: str, versions: Mapping[str, Version], target: Version) -> list[Problem]:
    oldest, newest = min(versions.values()), max(versions.values())
    if kind == "downgrade" and _skips_minor(target, newest):  # etcd's downgrades/downgrade_3_6.md
        found = f"{target} is more than one minor version below {format_minor(newest.major_minor)}"
        return [Problem("etcd_version", found, "the previous minor version, or a restore from a snapshot")]
    if kind != "minor":
        return []
    current = oldest.major_minor
    names = sorted(name for name, version in versions.items() if version.major_minor == current)
    if _skips_minor(oldest, target):
        path = " → ".join(str(NEWEST[minor]) for minor in NEWEST if current < minor < target.major_minor)
        found = f"{target} is more than one minor version above {format_minor(current)} on {', '.join(names)}"
        return [Problem("etcd_version", found, f"one minor version at a time: {path} first" if path else SUPPORTED)]
    required = PREREQUISITES.get(target.major_minor, Version(0, 0, 0))
    return [
        Problem(
            f"{name}: etcd {versions[name]}",
            f"too old for {format_minor(target.major_minor)}: {describe_issues(versions[name])}",
            f"{required} or newer on every member: upgrade to {NEWEST[current]} first",
        )
        for name in names
        if versions[name] < required
    ]


def _skips_minor(low: Version, high: Version) -> bool:
    return low.major != high.major or high.minor - low.minor > 1


def _downgrade_requests(kind: str, enabled: str, target: str) -> tuple[Mapping[str, str], ...]:
    # etcd rejects a repeated ENABLE, and a downgrade stays enabled until all members have completed it.
    if enabled == target:
        return ()
    cancel = ({"action": "CANCEL"},) if enabled else ()
    enable = ({"action": "ENABLE", "version": target},) if kind == "downgrade" else ()
    return cancel + enable
