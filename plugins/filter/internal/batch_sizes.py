# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: batch_sizes
short_description: "Internal: get the batch sizes of a rolling change"
author: The quorum.kube authors (@quorum-kube)
description: Worker nodes change in batches of C(kube_batch), and all other hosts one at a time.
positional: hostvars
options:
  _input: {type: list, elements: str, required: true, description: The hosts of the play in their order.}
  hostvars: {type: dict, required: true, description: The variable C(hostvars). These hosts have the topology.}
"""

EXAMPLES = r"""
- name: Change the hosts of the group pending
  hosts: "{{ groups.pending }}"
  serial: "{{ groups.pending | quorum.kube.internal.batch_sizes(hostvars) }}"
  tasks: []
"""

RETURN = r"""
_value: {type: list, elements: int, description: The value for the play keyword C(serial).}
"""

from collections.abc import Mapping, Sequence
from typing import Any

from ...plugin_utils._cluster.inventory.batches import host_batches


def batch_sizes(hosts: Sequence[str], hostvars: Mapping[str, Any]) -> list[int]:
    if not hosts or hosts[0] not in hostvars:  # --syntax-check and --list-tasks have no hostvars.
        return [1]
    return [len(batch) for batch in host_batches(hostvars[hosts[0]]["__topology"], hosts)]


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"batch_sizes": batch_sizes}
