#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: plan
short_description: "Internal: check an operation and show its plan"
description: Runs on the controller, and fails with everything that makes the operation unsafe.
options:
  operation:
    type: str
    choices:
      [add_node, certificates, drains, maintenance, remove_node, rescue, site, taint, unmanage, unmanaged, upgrade,
       volume_restore, was_reset]
    required: true
    description: The playbook to plan. V(unmanaged) checks the result of V(unmanage), and V(was_reset) ends a reset.
  results:
    type: str
    default: ""
    description:
      - Name of the variable with the registered results. V(add_node) and V(was_reset) need none.
      - For V(certificates), those of M(quorum.kube.internal.node_certificates_info).
      - For V(rescue), those of M(quorum.kube.internal.node_rescue) in check mode.
      - For V(maintenance) and V(remove_node), a loop of M(quorum.kube.internal.membership_info) over host names.
        V(maintenance) also reads M(quorum.kube.internal.os_updates) from C(__updates).
      - For V(drains), the same loop. It rehearses the drains of the plan in C(__site).
      - For V(taint), the same loop. It checks the pods of the host that C(__addition) or C(__site) would taint.
      - For V(site), those of M(quorum.kube.internal.survey).
        It also reads C(__parts), C(__preflight) and C(ssh_trust_identities).
      - For V(unmanage) and V(unmanaged), those of M(quorum.kube.internal.unmanage_info).
      - For V(upgrade), those of M(quorum.kube.internal.upgrade_info).
        It also reads M(quorum.kube.internal.etcd_cluster_info) from C(__upgrade_etcd),
        and M(quorum.kube.internal.kubeadm_objects) from C(__upgrade_objects).
      - For V(volume_restore), a loop of M(quorum.kube.internal.volumes_info) over the control plane.
        It also reads that of each node from C(__node_volumes).
  quiet: {type: bool, default: false, description: Whether V(certificates) shows only what is due in check mode too.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the plan
  quorum.kube.internal.plan:
    operation: upgrade
    results: __upgrade_info
  run_once: true
"""

RETURN = r"""
converged: {type: dict, returned: site, description: The roles without work by host.}
drained: {type: list, elements: str, returned: site, description: The hosts that a setting drains.}
new_hosts: {type: list, elements: str, returned: site, description: The hosts that are blank or have not joined yet.}
creates_cluster: {type: bool, returned: site, description: Whether all control plane nodes are new.}
has_work: {type: bool, returned: site, description: Whether the plan changes anything.}
is_harmless: {type: bool, returned: site, description: Whether it changes only harmless parts.}
refusal: {type: str, returned: site, description: Why the run must not begin. Empty if it may.}
hops: {type: list, elements: dict, returned: upgrade, description: Each version of the path with its hosts.}
cordoned: {type: list, elements: str, returned: upgrade, description: Nodes that an interrupted run has cordoned.}
cluster_configuration: {type: dict, returned: upgrade, description: The ClusterConfiguration of kubeadm.}
etcd: {type: list, elements: str, returned: renewal, description: Hosts with due certificates of the external etcd.}
kubelets: {type: list, elements: str, returned: renewal, description: Worker nodes that need a client certificate.}
steps: {type: list, elements: dict, returned: renewal, description: Each C(host) and its C(step) in order.}
nodes: {type: list, elements: str, returned: rescue, description: The names of the Nodes of this run.}
coordinator: {type: str, returned: maintenance or removal, description: A working control plane node that stays.}
hosts: {type: list, elements: str, returned: a plan for nodes, description: The hosts to work on.}
volumes: {type: dict, returned: volume_restore, description: The downloads by host and the result's text.}
planned_hosts: {type: list, elements: str, returned: a plan for nodes, description: The same for the summary.}
"""
