#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_endpoint
short_description: "Internal: run one step of an API endpoint change"
description:
  - Records its progress in C(/var/lib/quorum.kube/endpoint.json), so that an interrupted change continues.
options:
  step:
    description: What to do.
    type: str
    required: true
    choices:
      verify: Fail if the node needs an endpoint change. Changes nothing.
      check: Fail if the cluster has a node that is not in O(nodes). Changes nothing.
      certificate: Add the endpoint to the certificate of the local API server.
      probe: Wait until the node reaches the API through the endpoint. Changes nothing.
      node: Update C(/etc/hosts) and the kubeconfigs, and restart the components that use them.
      cluster: Update the ConfigMaps of kubeadm and kube-proxy, and replace kube-proxy on O(nodes).
      finish: Update the hosts files of running pods, and complete the record.
  endpoint:
    description: The new endpoint, with C(mode), C(name), C(address), C(port) and this host's C(name_addresses).
    type: dict
    required: true
  node_name: {type: str, description: Name of this host's node. Required for V(certificate) and V(node).}
  nodes: {type: list, elements: str, description: Names of nodes. Required for V(check) and V(cluster).}
attributes:
  diff_mode:
    support: none
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Fail if the node uses another endpoint
  quorum.kube.internal.kubeadm_endpoint:
    step: verify
    endpoint:
      mode: keepalived
      name: api.k8s.example.com
      address: 172.19.170.100
      port: 8443
      name_addresses: [172.19.170.100]
"""

RETURN = r"""
managed: {type: bool, returned: with O(step=verify), description: Whether the collection has joined the host.}
"""

from typing import Any

from ...module_utils._endpoint_change.host.change import work
from ...module_utils._module import run

STEPS = ["verify", "check", "certificate", "probe", "node", "cluster", "finish"]
ARGUMENT_SPEC = {
    "step": {"type": "str", "required": True, "choices": STEPS},
    "endpoint": {"type": "dict", "required": True},
    "node_name": {"type": "str"},
    "nodes": {"type": "list", "elements": "str"},
}
CONSTRAINTS: dict[str, Any] = {
    "required_if": [
        ("step", "check", ("nodes",)),
        ("step", "certificate", ("node_name",)),
        ("step", "node", ("node_name",)),
        ("step", "cluster", ("nodes",)),
    ]
}


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
