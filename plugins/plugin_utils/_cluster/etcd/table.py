# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of the etcd members."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from math import ceil
from typing import Any

from ....module_utils._base.text import table


def etcd_table(members: Sequence[Mapping[str, Any]], expiries: Mapping[str, str] | None = None) -> list[str]:
    """Return the lines for `members` of etcd_cluster_info. `expiries` describes the first certificate of each."""
    headings = ["etcd member", "role", "version", "size", "in use", "revisions behind"]
    if expiries:
        headings.append("first certificate")
    revision = max((member["status"]["revision"] for member in members if member["status"]), default=0)
    rows = []
    for member in members:
        cells = ["-"] * 5
        if status := member["status"]:
            role = "learner" if member["learner"] else "leader" if status["leader"] else "follower"
            sizes = [f"{ceil(status[key] / 2**20)} MiB" for key in ("size", "in_use")]
            cells = [role, status["version"], *sizes, str(revision - status["revision"])]
        if expiries:
            cells.append(expiries[member["name"]])
        rows.append([member["name"] or ", ".join(member["peer_urls"]), *cells, member["health_error"] or "healthy"])
    return table([*headings, "state"], rows)
