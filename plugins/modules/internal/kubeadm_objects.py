#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_objects
short_description: "Internal: restore the add-ons, and configure them and kubeadm-config for the loss of a node"
description:
  - Requires a control plane node whose API server is ready.
  - Restores what is missing of kube-proxy and CoreDNS, and their permissions. Never writes one that is turned off.
  - Runs CoreDNS on every node. Scales the Deployment of kubeadm to 0 as soon as the DaemonSet answers queries.
  - Shortens the time that kube-proxy waits on a dead connection to the API. C(kubeadm upgrade) reverts that.
  - Adds the default flags of kube-controller-manager to the ConfigMap C(kubeadm-config), which joins and upgrades read.
  - Records the default Pod Security level in a label of the namespace C(kube-system), where the gate reads it.
  - Keeps nodes from changing the annotations in which the playbooks record what they manage.
options:
  cluster_configuration: {type: dict, default: {}, description: Its C(dns) and C(proxy) can turn an add-on off.}
  find_metrics_server: {type: bool, default: false, description: Whether to return RV(has_metrics_server).}
  kube_proxy_configuration: {type: dict, default: {}, description: The fields for a lost ConfigMap of kube-proxy.}
  policy_nodes:
    description: Nodes that may read what they need to enforce NetworkPolicy. If unset, that stays as it is.
    type: list
    elements: str
  tenant_policies:
    description: The admission policies for tenants. If unset, the cluster keeps those that it has.
    type: list
    elements: str
    choices: [external-ips, control-plane, priority-classes]
  timeout: {type: int, default: 120, description: Seconds to wait for each DaemonSet.}
  unmanaged: {type: list, elements: str, default: [], description: Parts of C(kube_unmanaged) to leave alone.}
attributes:
  diff_mode:
    support: partial
    details: Names the objects that are restored.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Run CoreDNS on every node
  quorum.kube.internal.kubeadm_objects:
"""

RETURN = r"""
differences: {type: list, elements: list, returned: success, description: Text and cost of each one.}
has_metrics_server: {type: bool, returned: on request, description: Whether there is a metrics-server to remove.}
objects: {type: list, elements: str, returned: success, description: The changed objects., sample: [DaemonSet coredns]}
"""

from typing import Any

from ...module_utils._module import run
from ...module_utils._security.tenant_policies import TENANT_POLICIES
from ...module_utils._system_pods.host.objects import work

ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "cluster_configuration": {"type": "dict", "default": {}},
    "find_metrics_server": {"type": "bool", "default": False},
    "kube_proxy_configuration": {"type": "dict", "default": {}},
    "policy_nodes": {"type": "list", "elements": "str"},
    "tenant_policies": {"type": "list", "elements": "str", "choices": list(TENANT_POLICIES)},
    "unmanaged": {"type": "list", "elements": "str", "default": []},
    "timeout": {"type": "int", "default": 120},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
