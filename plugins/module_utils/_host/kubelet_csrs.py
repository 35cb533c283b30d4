# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Approve the serving certificates of kubelets, from a control plane node. Functions raise OSError without an API."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import NamedTuple

from .._cluster.kubelet_csrs import CONFIG_MAP, SIGNER, is_pending, rejection
from .control_plane import kubectl
from .host import Host

_CONFIG_MAP = ("configmap", CONFIG_MAP, "--namespace=kube-system")
_PATH = f"/apis/certificates.k8s.io/v1/certificatesigningrequests?fieldSelector=spec.signerName={SIGNER}"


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


def remove_names(host: Host, node_name: str) -> None:
    """Approve no more certificates for a node, although its client certificate stays valid."""
    if node_name in _recorded_names(host):
        kubectl(host, "patch", *_CONFIG_MAP, "--type=merge", f"--patch={json.dumps({'data': {node_name: None}})}")


def approve(host: Host) -> Approval:
    """Approve the pending CSRs that match the ConfigMap. Deny none, because another approver may know more."""
    pending = list(filter(is_pending, json.loads(kubectl(host, "get", f"--raw={_PATH}"))["items"]))
    allowed = _recorded_names(host) if pending else {}
    result = Approval([], [])
    for csr in pending:
        if reason := rejection(csr, allowed):
            result.rejections.extend({reason} - set(result.rejections))
            continue
        if not host.check_mode:
            # Unlike `kubectl certificate approve`, this fails if the CSR has been replaced since it was checked.
            condition = {"type": "Approved", "status": "True", "reason": "MatchesInventory"}
            path = f"{_PATH.partition('?')[0]}/{csr['metadata']['name']}/approval"
            body = {"apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest", **csr}
            body["status"] = {"conditions": [condition]}
            try:
                kubectl(host, "replace", f"--raw={path}", "--filename=-", stdin=json.dumps(body))
            except OSError as error:
                if "(Conflict)" not in str(error.strerror) and "(NotFound)" not in str(error.strerror):
                    raise
                continue  # The timer of another node was faster.
        result.approved.append(csr["metadata"]["name"])
    return result
