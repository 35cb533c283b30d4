#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: upgrade_plan
short_description: "Internal: check a Kubernetes upgrade and show its plan"
description:
  - Runs on the controller. Fails if the upgrade must not start.
  - In check mode, reports a change if a node needs the upgrade.
options:
  info:
    type: str
    required: true
    description: Variable with each host's result of M(quorum.kube.internal.upgrade_info).
  etcd: {type: str, required: true, description: Variable with a result of M(quorum.kube.etcd_cluster_info).}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the plan
  quorum.kube.internal.upgrade_plan:
    info: node_info
    etcd: etcd_info
  run_once: true
"""

RETURN = r"""
hops: {type: list, elements: dict, returned: success, description: Each version of the path with its hosts.}
cordoned: {type: list, elements: str, returned: success, description: Nodes that an interrupted run has cordoned.}
cluster_configuration: {type: dict, returned: success, description: The ClusterConfiguration of kubeadm.}
"""
