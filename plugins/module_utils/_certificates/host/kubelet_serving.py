# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubelet_certificates: approve the serving certificates of the kubelets."""

from __future__ import annotations

import ssl

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._linux.host import Host
from ..._net.host.https import HttpClient, tls_context
from ..expiry import KUBELET_PORT, KUBELET_SIGNED, parse_certificate
from . import kubelet_csrs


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
    expected = [] if host.check_mode else params["expected_nodes"]
    waiting = {node["node_name"]: node["address"] for node in params["nodes"] if node["node_name"] in expected}
    approved: list[str] = []
    recorded: list[bool] = []

    def attempt() -> list[str]:
        # In each attempt, because a kubelet that has just started may not have reported its second address yet.
        recorded.append(kubelet_csrs.record_names(host, params["nodes"]))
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
    return {"changed": any(recorded) or bool(approved), "approved": approved}
