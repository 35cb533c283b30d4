#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `result`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: result
short_description: "Internal: show the result of a run"
author: The quorum.kube authors (@quorum-kube)
description:
  - P(quorum.kube.concise#callback) shows the result after the recap. With another callback, this task shows it.
  - Runs on the Ansible controller.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
options:
  text: {type: str, default: "", description: What the run has achieved or found.}
  needs_attention: {type: bool, default: false, description: Whether O(text) gets the color of a warning.}
  failure: {type: str, default: "", description: The task fails with this message unless it is empty.}
  next_step: {type: str, default: "", description: What the user should do now.}
"""

EXAMPLES = r"""
- name: Show the result
  quorum.kube.internal.result:
    next_step: Delete node-2 from the inventory.
  run_once: true
"""

RETURN = r"""
result_of_run: {type: dict, returned: with the callback concise, description: The options.}
"""
