# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Approve the serving certificates of kubelets, from a control plane node. Functions raise OSError without an API."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from functools import partial
from typing import NamedTuple

from ..._base.x509 import alternative_names
from ..._kubeadm.host.components import manifest_flags
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw, kubectl
from ..._kubeadm.host.listing import list_items
from ..._linux.host import Host
from ..._net.families import parse_subnets
from ..expiry import API_SERVER
from ..kubelet_csrs import CONFIG_MAP, SIGNER, Object, allowed_names, newest_pending, rejection, second_addresses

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


def _with_second_addresses(host: Host, hosts: Sequence[Object], recorded: Mapping[str, str]) -> Sequence[Object]:
    """Return the hosts of the topology. With dual stack, those with one address get the second one from their Node."""
    services = manifest_flags(host, "kube-apiserver").get("service-cluster-ip-range", "")
    incomplete = {entry["node_name"] for entry in hosts if len({entry["address"], *entry.get("addresses", ())}) == 1}
    if "," not in services or not incomplete:
        return hosts
    pods = manifest_flags(host, "kube-controller-manager").get("cluster-cidr", "")
    try:
        subnets = (*parse_subnets(services), *parse_subnets(pods))
    except ValueError as error:
        raise OSError(None, str(error), "the subnets of the static pods") from None
    reserved = " ".join(allowed_names(hosts).values()).split()
    nodes = list_items(partial(kubectl, host), "nodes")
    found = second_addresses(nodes, subnets[1].version, recorded, reserved, subnets)
    api_names, completed = alternative_names(host.read(API_SERVER)), []
    for entry in hosts:
        address = found.get(entry["node_name"]) if entry["node_name"] in incomplete else None
        # kube_cert_sans can list the second address of a control plane node, which has the key of the CA anyway.
        is_allowed = address not in api_names or "kube_control_plane" in entry.get("groups", ())
        completed.append({**entry, "addresses": [address]} if address and is_allowed else entry)
    return completed


def record_names(host: Host, hosts: Sequence[Object]) -> bool:
    """Replace the data of the ConfigMap with that for hosts of the topology, and return whether it changes."""
    recorded = _recorded_names(host)
    allowed = allowed_names(_with_second_addresses(host, hosts, recorded))
    if recorded != allowed and not host.check_mode:
        metadata = {"name": CONFIG_MAP, "namespace": "kube-system"}
        config_map = json.dumps({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": allowed})
        verb = ["replace"] if recorded else ["apply", "--server-side"]
        kubectl(host, *verb, "--filename=-", "--validate=false", stdin=config_map)
    return recorded != allowed


def approve(host: Host) -> Approval:
    """Approve the pending CSRs that match the ConfigMap. Deny none, because another approver may know more."""
    pending = newest_pending(get_raw(host, f"{_PATH}?fieldSelector={_SELECTOR}", seconds=WAIT_SECONDS)["items"])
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
