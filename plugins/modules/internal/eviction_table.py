#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `eviction_table`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: eviction_table
short_description: "Internal: show the eviction order of each node"
author: The quorum.kube authors (@quorum-kube)
description: Shows a table of pods for each node. Runs on the Ansible controller.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
options:
  eviction:
    description: The result of M(quorum.kube.node_eviction_info).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the eviction order
  quorum.kube.internal.eviction_table:
    eviction: "{{ node_eviction }}"
  when: node_eviction is defined
"""

RETURN = r"""
text:
  description: The tables.
  returned: success
  type: str
"""
