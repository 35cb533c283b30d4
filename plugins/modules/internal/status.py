#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `status`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: status
short_description: "Internal: show the state of the cluster"
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Shows the VIP, services, API servers, SSH logins, nodes, warnings and problems.
  - Writes the file C(kube_status_json), and fails as C(kube_status_fail_on) requests.
  - Runs on the Ansible controller. Each option lists registered variables; the first that was not skipped is used.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
options:
  host:
    description: Results of M(quorum.kube.internal.health_info).
    type: list
    elements: str
    default: []
  haproxy:
    description: Results of M(quorum.kube.haproxy_info).
    type: list
    elements: str
    default: []
  etcd:
    description: Results of M(quorum.kube.etcd_cluster_info).
    type: list
    elements: str
    default: []
  backup:
    description: Results of M(quorum.kube.internal.etcd_backup_info).
    type: list
    elements: str
    default: []
  logins:
    description: Results of M(quorum.kube.internal.ssh_trust_logins_info).
    type: list
    elements: str
    default: []
  baseline:
    description: Whether to show nothing, and return RV(baseline).
    type: bool
    default: false
  compare_with:
    description: RV(baseline) from the start of the run. With it, C(kube_status_fail_on) does not apply.
    type: dict
"""

EXAMPLES = r"""
- name: Show the state of the cluster
  quorum.kube.internal.status:
    host: [health]
  run_once: true
"""

RETURN = r"""
baseline: {type: dict, returned: with O(baseline=true), description: The problems of each check.}
new_problems: {type: list, elements: str, returned: with O(compare_with), description: What has become worse.}
problems:
  description: One line for each problem.
  returned: unless O(baseline=true)
  type: list
  elements: str
  sample: ["node-2 is unreachable: Failed to connect to the host via ssh"]
"""
