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

from ...plugin_utils._cluster.etcd.table import etcd_table


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"etcd_table": etcd_table}
