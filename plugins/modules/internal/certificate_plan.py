#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `certificate_plan`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: certificate_plan
short_description: "Internal: show the certificates of the cluster and plan their renewal"
description: Fails if a renewal is due, but a clock is wrong or a CA cannot sign.
options:
  states: {type: dict, required: true, description: The result of M(quorum.kube.internal.node_certificates) by host.}
  topology: {type: dict, required: true, description: The result of P(quorum.kube.topology#filter).}
  quiet: {type: bool, default: false, description: Whether to show nothing unless a node needs a renewal.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the certificates and the plan
  quorum.kube.internal.certificate_plan:
    states: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'certificates'))) }}"
    topology: "{{ hostvars | quorum.kube.topology(groups) }}"
  run_once: true
"""

RETURN = r"""
etcd: {type: list, elements: str, returned: success, description: Hosts with due certificates of the external etcd.}
kubelets: {type: list, elements: str, returned: success, description: Worker nodes that need a client certificate.}
steps: {type: list, elements: dict, returned: success, description: Each C(host) and its C(step) in order.}
"""
