# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Approve the serving certificates of kubelets, from a control plane node. Functions raise OSError without an API."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import NamedTuple

from ..._kubeadm.host.kubectl import kubectl
from ..._linux.host import Host
from ..kubelet_csrs import CONFIG_MAP, SIGNER, Object, newest_pending, rejection

_CONFIG_MAP = ("configmap", CONFIG_MAP, "--namespace=kube-system")
_PATH = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
_SELECTOR = f"spec.signerName={SIGNER}"


class Approval(NamedTuple):
    """The names of the approved CSRs, and the distinct reasons why others stay pending."""

    approved: list[str]
    rejections: list[str]


def _recorded_names(host: Host) -> dict[str, str]:
    found = kubectl(host, "get", *_CONFIG_MAP, "--ignore-not-found", "--output=json")
    return dict(json.loads(found or "{}").get("data", {}))


def record_names(host: Host, allowed: Mapping[str, str]) -> bool:
    """Replace the data of the ConfigMap, and return whether it changes."""
    recorded = _recorded_names(host)
    if recorded != allowed and not host.check_mode:
        metadata = {"name": CONFIG_MAP, "namespace": "kube-system"}
        config_map = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": allowed})
        verb = ["replace"] if recorded else ["apply", "--server-side"]
        kubectl(host, *verb, "--filename=-", "--validate=false", stdin=config_map)
    return recorded != allowed


def approve(host: Host) -> Approval:
    """Approve the pending CSRs that match the ConfigMap. Deny none, because another approver may know more."""
    pending = newest_pending(json.loads(kubectl(host, "get", f"--raw={_PATH}?fieldSelector={_SELECTOR}"))["items"])
    allowed = _recorded_names(host) if pending else {}
    reasons = {csr["metadata"]["name"]: rejection(csr, allowed) or _send_approval(host, csr) for csr in pending}
    return Approval([name for name in reasons if not reasons[name]], sorted(set(reasons.values()) - {""}))


def _send_approval(host: Host, csr: Object) -> str:
    """Return the error, or "". Unlike `kubectl certificate approve`, this fails if the CSR has been replaced."""
    status = {"conditions": [{"type": "Approved", "status": "True", "reason": "MatchesInventory"}]}
    body = {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", **csr, "status": status}
    path = f"{_PATH}/{csr['metadata']['name']}/approval"
    try:
        if not host.check_mode:
            kubectl(host, "replace", f"--raw={path}", "--filename=-", stdin=json.dumps(body))
    except OSError as error:
        return f"{csr['metadata']['name']}: {error.strerror}"
    return ""
