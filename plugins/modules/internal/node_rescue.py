#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: node_rescue
short_description: "Internal: renew the certificates of a node that another tool has set up"
description:
  - Works while the API is down, and writes no record. Each step can be repeated.
  - Copies the files that it can replace to C(/etc/kubernetes/tmp/certificates-TIME).
  - In check mode, V(issue) and V(renew) also return the result of M(quorum.kube.internal.node_certificates_info).
options:
  step:
    description: What to do.
    type: str
    required: true
    choices:
      issue: Replace the certificates that are due, and wait for nothing.
      renew: Replace them, and wait until all components are healthy and use them.
      prove: Return the present client certificate of the kubelet, and its key.
      sign: On a control plane node, return a new one for O(node_name), or else for the Node in O(kubelet_pem).
      verify: On a control plane node, wait until the API, its controllers and O(nodes) work.
  node_name: {type: str, default: "", description: Name of the Node. The default is in the kubelet's certificate.}
  before_days: {type: int, default: 90, description: Days before its expiry from which a certificate is due.}
  renew_all: {type: bool, default: false, description: Whether to also renew the certificates that are not due.}
  cluster_configuration:
    description: Fields of the ClusterConfiguration. C(certificateValidityPeriod) and C(encryptionAlgorithm) apply.
    type: dict
    default: {}
  kubelet_pem:
    description: For V(sign), the result of V(prove). Otherwise, the result of V(sign) for this worker node.
    type: str
    default: ""
  nodes: {type: list, elements: str, default: [], description: Names of the Nodes that V(verify) waits for.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Renew the certificates that are due
  quorum.kube.internal.node_rescue:
    step: renew
"""

RETURN = r"""
renewal: {type: dict, returned: for V(issue) and V(renew), description: The fields of C(Renewal) before the step.}
node_name: {type: str, returned: for these in check mode, description: Name of the Node.}
is_control_plane: {type: bool, returned: for these in check mode, description: Whether the host has an API server.}
algorithm: {type: str, returned: for these in check mode, description: Of new keys. By default the previous one.}
previous_algorithm: {type: str, returned: for these in check mode, description: "Of the API server's key, if known."}
validity_days: {type: float, returned: for these in check mode, description: Validity of new certificates.}
controller_clock: {type: dict, returned: always, description: When the task C(started) and C(ended).}
kubelet_pem: {type: str, returned: for V(prove) and V(sign), description: Certificate and private key.}
other_nodes: {type: list, elements: str, returned: for V(verify), description: The Nodes that O(nodes) lacks.}
"""

import signal

from ...module_utils._certificates.host.rescue import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "step": {"type": "str", "choices": ["issue", "renew", "prove", "sign", "verify"], "required": True},
    "node_name": {"type": "str", "default": ""},
    "before_days": {"type": "int", "default": 90},
    "renew_all": {"type": "bool", "default": False},
    "cluster_configuration": {"type": "dict", "default": {}},
    "kubelet_pem": {"type": "str", "default": "", "no_log": True},
    "nodes": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # sent if an SSH connection with a terminal breaks
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
