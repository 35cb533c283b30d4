# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `runtime_needs_drain`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: runtime_needs_drain
short_description: "Internal: decide whether a new configuration of containerd needs a drain"
description: True if a field changes that running containers may keep, which includes each field without a class.
options:
  _input: {type: list, elements: dict, required: true, description: The diff of C(config.toml). Empty if it stays.}
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show whether the node is drained
  ansible.builtin.debug:
    msg: "{{ [{'before': 'version = 3', 'after': 'version = 3'}] | quorum.kube.internal.runtime_needs_drain }}"
"""

RETURN = r"""
_value: {type: bool, description: Whether the node must have no pods.}
"""

from collections.abc import Mapping, Sequence

from ...module_utils._container_runtime.fixed_settings import needs_drain
from ...plugin_utils._values.toml import parse_toml


def runtime_needs_drain(diffs: Sequence[Mapping[str, str]]) -> bool:
    return any(needs_drain(parse_toml(str(diff["before"])), parse_toml(str(diff["after"]))) for diff in diffs)


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"runtime_needs_drain": runtime_needs_drain}
