# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `preflight_host_options`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: preflight_host_options
short_description: "Internal: get the host_info options that preflight uses for each host"
author:
  - The quorum.kube authors (@quorum-kube)
description: Plans the network probes of M(quorum.kube.internal.host_info). Works with an invalid inventory too.
positional: groups
options:
  _input:
    description: The variable C(hostvars).
    type: dict
    required: true
  groups:
    description: The variable C(groups).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the probes of this host
  ansible.builtin.debug:
    msg: "{{ (hostvars | quorum.kube.internal.preflight_host_options(groups))[inventory_hostname] }}"
"""

RETURN = r"""
_value:
  description: Options by host name.
  type: dict
"""

from typing import Any

from ...plugin_utils._cluster.inventory.hostvars import read_inventory
from ...plugin_utils._cluster.preflight.probes import host_options
from ...plugin_utils._cluster.preflight.role_options import role_options


def preflight_host_options(hostvars: dict[str, Any], groups: dict[str, list[str]]) -> dict[str, dict[str, Any]]:
    return host_options(read_inventory(hostvars, groups, extra=role_options()))


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"preflight_host_options": preflight_host_options}
