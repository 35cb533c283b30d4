#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: nodes_plan
short_description: "Internal: check and show the plan of a removal or of maintenance"
description:
  - Runs on the controller, and fails with everything that makes the playbook unsafe.
  - For maintenance, each host must have registered the result of M(quorum.kube.internal.os_updates) as C(__updates).
options:
  playbook: {type: str, choices: [maintenance, remove_node], required: true, description: The playbook to plan.}
  probes:
    description: Results of a loop of M(quorum.kube.internal.membership_info) over host names.
    type: list
    elements: dict
    required: true
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the plan
  quorum.kube.internal.nodes_plan:
    playbook: remove_node
    probes: "{{ membership.results }}"
  run_once: true
"""

RETURN = r"""
coordinator: {type: str, returned: success, description: A working control plane node that stays.}
hosts: {type: list, elements: str, returned: success, description: The hosts. C(plugin_utils/nodes) has all fields.}
"""
