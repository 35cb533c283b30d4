# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `etcd_table`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: etcd_table
short_description: "Internal: format the status of etcd members as a table"
description: Shows the role, version, database size, revision lag and health of each member.
author: The quorum.kube authors (@quorum-kube)
options:
  _input: {type: list, elements: dict, required: true, description: From M(quorum.kube.internal.etcd_cluster_info).}
"""

EXAMPLES = r"""
lines: "{{ etcd_cluster.members | quorum.kube.internal.etcd_table }}"
"""

RETURN = r"""
_value: {type: list, elements: str, description: Lines of the table.}
"""

from math import ceil
from typing import Any

HEADINGS = ("member", "role", "version", "MiB", "in use", "behind", "state")
ALIGNMENTS = "<<<>>><"


def _row(member: dict[str, Any], revision: int) -> tuple[str, ...]:
    name = member["name"] or ", ".join(member["peer_urls"])
    cells = ["-"] * 5
    if status := member["status"]:
        role = "learner" if member["learner"] else "leader" if status["leader"] else "follower"
        sizes = [str(ceil(status[key] / 2**20)) for key in ("size", "in_use")]
        cells = [role, status["version"], *sizes, str(revision - status["revision"])]
    return (name, *cells, member["health_error"] or "healthy")


def etcd_table(members: list[dict[str, Any]]) -> list[str]:
    revision = max((member["status"]["revision"] for member in members if member["status"]), default=0)
    rows = [HEADINGS, *(_row(member, revision) for member in members)]
    formats = [f"{alignment}{max(map(len, column))}" for alignment, column in zip(ALIGNMENTS, zip(*rows))]
    return ["  ".join(map(format, row, formats)).rstrip() for row in rows]


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"etcd_table": etcd_table}
