#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubelet_certificates
short_description: "Internal: approve the serving certificates of the kubelets"
description:
  - Requires a control plane node whose API server is ready.
  - Approves a CertificateSigningRequest only if a node requests its own name and addresses, as O(nodes) lists them.
  - With dual stack, a node with one address there also gets the second one that its Node reports, unless that belongs
    to another node, the API, a pod or a Service.
  - Stores these in the ConfigMap C(quorum-kube-nodes) in C(kube-system), where the certificate timers read them.
options:
  nodes:
    description: All nodes of the inventory, each with C(node_name), C(address), and optionally more C(addresses) and
      other names in C(sans).
    type: list
    elements: dict
    required: true
  expected_nodes: {type: list, elements: str, default: [], description: Nodes whose certificates to wait for.}
  timeout: {type: int, default: 60, description: "Seconds to wait. After that, the module warns."}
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
- name: Sign the serving certificates of the kubelets
  quorum.kube.internal.kubelet_certificates:
    nodes: [{node_name: node-1, address: 172.19.170.186}]
"""

RETURN = r"""
approved: {type: list, elements: str, returned: success, description: The approved requests., sample: [csr-x7k2p]}
"""


from ...module_utils._certificates.host.kubelet_serving import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "nodes": {"type": "list", "elements": "dict", "required": True},
    "expected_nodes": {"type": "list", "elements": "str", "default": []},
    "timeout": {"type": "int", "default": 60},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
