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
  - Stores these in the ConfigMap C(quorum-kube-nodes) in C(kube-system), where the certificate timers read them.
options:
  nodes:
    description: All nodes of the inventory, each with C(node_name), C(address), and optionally more C(addresses).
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

import ssl

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._base.host.timeouts import duration
from ...module_utils._certificates.expiry import KUBELET_PORT, KUBELET_SIGNED, parse_certificate
from ...module_utils._certificates.host import kubelet_csrs
from ...module_utils._certificates.kubelet_csrs import allowed_names
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._net.host.https import HttpClient, tls_context

ARGUMENT_SPEC = {
    "nodes": {"type": "list", "elements": "dict", "required": True},
    "expected_nodes": {"type": "list", "elements": "str", "default": []},
    "timeout": {"type": "int", "default": 60},
}


def lacks_certificate(host: Host, address: str) -> bool:
    """Return whether a kubelet responds, but has no certificate or an expired one."""
    try:
        pem = ssl.DER_cert_to_PEM_cert(HttpClient(address, KUBELET_PORT, tls_context()).certificate(timeout=3))
    except OSError as error:
        return isinstance(error, ssl.SSLError)
    certificate = parse_certificate(KUBELET_SIGNED, pem, host.clock.time())
    return certificate is not None and certificate.seconds_left <= 0


def work(host: Host, params: Params) -> Result:
    if not params["nodes"]:
        raise InputError(
            [Problem("nodes", "an empty list", "all nodes; the role takes them from kubeadm_inventory_nodes")]
        )
    recorded = kubelet_csrs.record_names(host, allowed_names(params["nodes"]))
    expected = [] if host.check_mode else params["expected_nodes"]
    waiting = {node["node_name"]: node["address"] for node in params["nodes"] if node["node_name"] in expected}
    approved: list[str] = []

    def attempt() -> list[str]:
        approval = kubelet_csrs.approve(host)
        approved.extend(approval.approved)
        for name in [name for name, address in waiting.items() if not lacks_certificate(host, address)]:
            del waiting[name]
        return approval.rejections

    for reason in host.poll(attempt, lambda _rejections: not waiting, params["timeout"], interval=1):
        host.warn(f"a request for a kubelet's certificate is not approved: {reason}; see kubectl get csr")
    if waiting:
        host.warn(
            f"the kubelets of {', '.join(waiting)} have no valid serving certificate after "
            f"{duration(params['timeout'])}, so kubectl logs and exec fail there; "
            "see kubectl get csr, and repeat the run"
        )
    return {"changed": recorded or bool(approved), "approved": approved}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
