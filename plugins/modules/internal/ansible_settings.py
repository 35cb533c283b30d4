#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `ansible_settings`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ansible_settings
short_description: "Internal: check the settings of Ansible that the playbooks need"
description:
  - Fails if facts become variables, if the strategy is not C(linear), or if the play does not copy files with C(piped).
    One message has all lines to add to C(ansible.cfg).
  - Fails if the inventory has no host of a cluster, or if C(--limit) negates a name that it lacks.
  - Fails if only the play, or only a file beside the user's playbook, sets a variable that must be in the inventory.
  - Fails if ansible-core could give a host without C(ansible_connection) the connection of another host.
  - Warns if the collection is not tested with this minor version of ansible-core.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Check the settings of Ansible
  quorum.kube.internal.ansible_settings:
  run_once: true
"""

RETURN = r""" # """
