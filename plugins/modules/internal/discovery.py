#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `discovery`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: discovery
short_description: "Internal: check an existing cluster, and write or compare its inventory"
description: Each host must have registered the result of M(quorum.kube.internal.discovery_info) as C(__discovery).
options:
  step:
    description:
      - V(hosts) returns the nodes that the inventory lacks.
      - V(write) shows the parts of the cluster, and writes its inventory to C(kube_discover_dir). It replaces no file.
      - V(plan) compares the inventory with the cluster, and shows what the playbook adopt does.
    type: str
    choices: [hosts, write, plan]
    required: true
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the parts of the cluster, and write its inventory
  quorum.kube.internal.discovery:
    step: write
  run_once: true
"""

RETURN = r"""
hosts: {type: dict, returned: with O(step=hosts), description: The connection variables of each missing node.}
records: {type: dict, returned: with O(step=plan), description: The record of each node that has none yet.}
next_step: {type: str, returned: with O(step=plan), description: What to run after the adoption.}
"""
