#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `preflight`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: preflight
short_description: "Internal: check the inventory and the hosts before anything changes"
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Checks the cluster's groups, the C(kube_*) and role variables, and each host's result of
    M(quorum.kube.internal.host_info). Shows the findings as a table and returns them.
  - Runs on the Ansible controller and checks the entire inventory, also with C(--limit).
  - Never fails because of a finding. Use RV(error_count) to stop the run.
  - For the checks in C(kube_preflight_ignore), errors become warnings and warnings are omitted.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
options:
  probe:
    description: Variable with the result of M(quorum.kube.internal.host_info).
      If empty, only the inventory is checked.
    type: str
    default: ""
notes:
  - Needs the Python package netaddr on the controller.
seealso:
  - module: quorum.kube.internal.host_info
  - plugin: quorum.kube.topology
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Check the inventory
  quorum.kube.internal.preflight:
  run_once: true
  register: preflight

- name: Fail if there are errors
  ansible.builtin.assert:
    that: preflight.error_count == 0
    fail_msg: "{{ preflight.msg }}"
  run_once: true
"""

RETURN = r"""
msg:
  description: Summary line.
  returned: success
  type: str
  sample: "preflight: 1 error; no host has been changed"
error_count:
  description: Number of errors.
  returned: success
  type: int
  sample: 1
warning_count:
  description: Number of warnings.
  returned: success
  type: int
  sample: 0
edits:
  description: The versions and network settings that differ on running hosts, each with C(text), C(cost), C(kind)
    and C(hosts).
  type: list
  elements: dict
  returned: always
endpoint_change:
  description: The plan and its C(reasons) if the API endpoint of a running cluster changes. Otherwise null.
  returned: always
  type: dict
findings:
  description: All findings, errors first.
  returned: success
  type: list
  elements: dict
  contains:
    check:
      description: ID of the check.
      type: str
      sample: duplicate-address
    severity:
      description: V(error) or V(warning).
      type: str
      sample: error
    host:
      description: Name of the host, or V(inventory).
      type: str
      sample: node-2
    variable:
      description: Variable or group that the finding concerns.
      type: str
      sample: kube_node_ip
    found:
      description: What was found.
      type: str
      sample: 172.19.170.183, also used by master-1
    expected:
      description: What is expected.
      type: str
      sample: a unique address
    fix:
      description: How to fix it.
      type: str
      sample: correct kube_node_ip or ansible_host of either host
"""
