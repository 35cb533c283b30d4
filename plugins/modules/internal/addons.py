#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `addons`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: addons
short_description: "Internal: install, update and remove the add-ons of a cluster"
description:
  - Checks each add-on with the gate, applies it, waits for it, and deletes the objects that it no longer has.
  - Stops at the first add-on that fails. Never deletes a volume, a claim, a CRD or a namespace.
options:
  addons: {type: raw, required: true, description: Entries of C(kube_addons).}
  kubeconfig: {type: path, required: true, description: An administrator's kubeconfig. Check mode works without it.}
  kubernetes_version: {type: str, required: true, description: Version to check against if there is no cluster yet.}
  scheduler_config: {type: dict, default: {}, description: KubeSchedulerConfiguration of the cluster.}
  pod_subnet: {type: str, default: 10.244.0.0/16, description: Subnet of the pods for V(calico).}
  data_dirs: {type: dict, default: {}, description: "C(kube_data_dir) by the name of the node, for V(local-path)."}
  only_pod_node: {type: str, default: "", description: "The node for V(traefik) with ACME, if exactly one runs pods."}
  bundle_dir: {type: str, default: "", description: Directory of the offline bundle if the nodes use one.}
  timeout: {type: int, default: 300, description: Seconds for each wait of each add-on. A pull may take six times that.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Install an add-on
  quorum.kube.internal.addons:
    addons: [{name: shop, namespace: shop, src: addons/shop}]
    kubeconfig: inventory/.kube/example.conf
    kubernetes_version: "{{ kube_version }}"
"""

RETURN = r"""
addons: {type: dict, returned: always, description: "V(installed), V(updated) or V(removed) for each changed add-on."}
"""
