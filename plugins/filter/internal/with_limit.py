# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `with_limit`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: with_limit
short_description: "Internal: replace C(--limit) from this play on"
description:
  - Returns its input. It takes effect only in the keyword C(hosts) of a play, which Ansible's main process evaluates.
  - Ansible has no other way to run tasks on the excluded hosts in parallel.
positional: hostvars, limit
options:
  _input: {type: list, elements: str, required: true, description: The hosts of the play.}
  hostvars: {type: dict, required: true, description: "The variable C(hostvars); empty with C(--list-hosts)."}
  limit: {type: str, required: true, description: A value for C(--limit).}
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Run on all worker nodes, despite --limit
  hosts: "{{ ['kube_node'] | quorum.kube.internal.with_limit(hostvars | default({}), 'all') }}"
  gather_facts: false
"""

RETURN = r"""
_value: {type: list, elements: str, description: The input.}
"""

from typing import Any


def with_limit(hosts: list[str], hostvars: Any, limit: str) -> list[str]:
    if hasattr(hostvars, "_inventory"):
        hostvars._inventory.subset(None if limit == "all" else str(limit))
    return hosts


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"with_limit": with_limit}
