# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `etcd_table`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: etcd_table
short_description: "Internal: format the status of etcd members as a table"
description: Shows the role, version, database size, revision lag, certificate lifetime and health of each member.
author: The quorum.kube authors (@quorum-kube)
positional: days
options:
  _input: {type: list, elements: dict, required: true, description: From M(quorum.kube.internal.etcd_cluster_info).}
  days: {type: dict, required: true, description: Days until the first certificate of each member expires.}
"""

EXAMPLES = r"""
lines: "{{ etcd_cluster.members | quorum.kube.internal.etcd_table({'master-1': 300}) }}"
"""

RETURN = r"""
_value: {type: list, elements: str, description: Lines of the table.}
"""

from math import ceil
from typing import Any

HEADINGS = ("member", "role", "version", "MiB", "in use", "behind", "days", "state")
ALIGNMENTS = "<<<>>>><"


def _row(member: dict[str, Any], revision: int, days: dict[str, int]) -> tuple[str, ...]:
    name = member["name"] or ", ".join(member["peer_urls"])
    cells = ["-"] * 5
    if status := member["status"]:
        role = "learner" if member["learner"] else "leader" if status["leader"] else "follower"
        sizes = [str(ceil(status[key] / 2**20)) for key in ("size", "in_use")]
        cells = [role, status["version"], *sizes, str(revision - status["revision"])]
    return (name, *cells, str(days.get(name, "?")), member["health_error"] or "healthy")


def etcd_table(members: list[dict[str, Any]], days: dict[str, int]) -> list[str]:
    revision = max((member["status"]["revision"] for member in members if member["status"]), default=0)
    rows = [HEADINGS, *(_row(member, revision, days) for member in members)]
    formats = [f"{alignment}{max(map(len, column))}" for alignment, column in zip(ALIGNMENTS, zip(*rows))]
    return ["  ".join(map(format, row, formats)).rstrip() for row in rows]


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"etcd_table": etcd_table}
