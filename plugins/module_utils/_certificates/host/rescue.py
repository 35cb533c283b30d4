# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module node_rescue: renew the certificates of a node that another tool has set up, and leave nothing else behind.

The inventory of such a cluster has only its hosts, so the node finds its own name, address and binaries.
"""

from __future__ import annotations

import ipaddress
import json
import os
import re
import ssl
import time
from collections.abc import Collection, Iterator
from contextlib import suppress

from ..._base.data import Params, Result, as_data
from ..._base.errors import InputError, Problem
from ..._base.x509 import client_certificate, common_name, key_algorithm
from ..._drain.drain import is_ready
from ..._kubeadm.config import FIRST_V1BETA4, server_of
from ..._kubeadm.host.cluster_state import host_lock
from ..._kubeadm.host.components import has_signed_kubelet, manifest_flags
from ..._kubeadm.host.control_plane import wait_for
from ..._kubeadm.host.kubectl import get_raw, kubectl, local_api_server, try_kubectl
from ..._kubeadm.paths import ADMIN_CONF, CA_CERT, KUBELET_CLIENT, KUBELET_CONF
from ..._kubeadm.versions import is_before
from ..._linux.host import Host
from ..._linux.info import interfaces
from ..certificate import DAY
from ..expiry import API_SERVER, KUBELET_SERVING, SAVED
from ..renewal import Settings, parse_settings
from . import renewal as certificate_renewal
from .files import control_plane_paths, key_path, sign_kubelet_client
from .info import report

_LEADERS = ("kube-controller-manager", "kube-scheduler")
# The first kubeadm that has each encryptionAlgorithm, apart from the default (cmd/kubeadm/app/apis/kubeadm/v1beta4).
_ALGORITHMS = {**dict.fromkeys(("RSA-3072", "RSA-4096", "ECDSA-P256"), FIRST_V1BETA4), "ECDSA-P384": (1, 34)}
_NO_CHECK_TIME, _PARTIAL_CHAIN = 0x200000, 0x80000  # X509_V_FLAG_* of OpenSSL; Python 3.9 has no names for them


def work(host: Host, params: Params) -> Result:
    step = params["step"]
    unit = host.run(["systemctl", "show", "kubelet", "--property=ExecStart"]).stdout
    host.search_path = (*re.findall(r"(?:path=|\s)(/\S+)/kubelet\s", unit), *host.search_path)
    if step == "prove":
        return {"kubelet_pem": _kubelet_pem(host)}
    own_name = _node_name(_kubelet_pem(host))
    settings = parse_settings({**params, "node_name": params["node_name"] or own_name, "address": _address(host)})
    previous = key_algorithm(host.read(API_SERVER))
    if not params["cluster_configuration"].get("encryptionAlgorithm") and _can_issue(host, previous):
        settings = settings._replace(algorithm=previous)
    if step == "sign":
        name = params["node_name"] or _proven_name(host, params["kubelet_pem"])
        return {} if host.check_mode else {"kubelet_pem": sign_kubelet_client(host, settings._replace(node_name=name))}
    if step == "verify":
        return {} if host.check_mode else {"other_nodes": _verify(host, settings.node_name, params["nodes"])}

    settings = settings._replace(renew_all=params["renew_all"])
    if host.check_mode:
        renewal = _needs(host, settings, own_name)
        node = {
            "node_name": settings.node_name,
            "is_control_plane": local_api_server(host) is not None,
            "algorithm": settings.algorithm,
            "previous_algorithm": previous,
            "validity_days": settings.validity_seconds / DAY,
        }
        return {**report(host, settings, renewal), **node, "changed": bool(renewal.due or renewal.restart)}
    with host_lock(host):
        renewal = _needs(host, settings, own_name)
        if renewal.due and not renewal.problems:
            _save_files(host)
        certificate_renewal.issue(host, settings, renewal, params["kubelet_pem"])
        if step == "renew":
            certificate_renewal.activate(host, settings, renewal)
    return {"changed": bool(renewal.due or renewal.restart), "renewal": as_data(renewal)}


def _can_issue(host: Host, algorithm: str) -> bool:
    if algorithm not in _ALGORITHMS:
        return False
    return not is_before(host.run(["kubeadm", "version", "--output=short"]).stdout.strip(), _ALGORITHMS[algorithm])


def _needs(host: Host, settings: Settings, own_name: str) -> certificate_renewal.Renewal:
    renewal = certificate_renewal.needs(host, settings)
    return renewal._replace(problems=(*renewal.problems, *_problems(host, settings, renewal.due, own_name)))


def _problems(host: Host, settings: Settings, due: Collection[str], own_name: str) -> Iterator[Problem]:
    if not host.exists(KUBELET_CONF):
        yield Problem(KUBELET_CONF, "missing", "a node that kubeadm has set up; remove the host from the inventory")
        return
    if not settings.node_name:
        yield Problem(KUBELET_CLIENT, "missing or damaged", "the name of the Node in it; or set kube_node_name")
    elif own_name not in ("", settings.node_name):
        yield Problem("kube_node_name", settings.node_name, f"{own_name}, as in the certificate of the kubelet")
    binaries = ["kubeadm"] if KUBELET_SERVING in due else []
    if local_api_server(host):
        binaries = ["kubeadm", "kubectl"]
    for name in binaries:
        if not host.which(name):
            yield Problem(name, "not found", "it beside the kubelet, or in /usr/local/bin or /usr/bin")


def _kubelet_pem(host: Host) -> str:
    """Return the client certificate that the kubelet starts with, and its key."""
    kubeconfig = host.read(KUBELET_CONF)
    return client_certificate(kubeconfig) + client_certificate(kubeconfig, "key") or host.read(KUBELET_CLIENT)


def _node_name(pem: str) -> str:
    return common_name(pem).partition("system:node:")[2]


def _address(host: Host) -> str:
    """Return an address of the host for kubeadm, which rejects the loopback address. The kubelet listens on all."""
    if api_server := local_api_server(host):
        return api_server[0]
    addresses = (ipaddress.ip_address(entry["address"]) for link in interfaces() for entry in link["addresses"])
    return next((str(address) for address in addresses if not (address.is_loopback or address.is_link_local)), "")


def _proven_name(host: Host, pem: str) -> str:
    """Return the Node's name in a certificate of the cluster CA, even an expired one, if `pem` also has its key.

    A worker node could otherwise get the certificate of any other. The standard library verifies a signature only in
    a TLS handshake.
    """
    path = f"{host.tmpdir()}/kubelet.pem"
    host.write(path, pem, 0o600)
    server, client = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    client.check_hostname = False
    client.verify_mode, server.verify_mode = ssl.CERT_NONE, ssl.CERT_REQUIRED
    server.verify_flags |= _NO_CHECK_TIME | _PARTIAL_CHAIN
    server.load_verify_locations(host.path(CA_CERT))
    requests, responses = ssl.MemoryBIO(), ssl.MemoryBIO()
    found = "it names no Node"
    try:
        for context in (server, client):
            context.load_cert_chain(host.path(path))
        verifier, prover = server.wrap_bio(requests, responses, server_side=True), client.wrap_bio(responses, requests)
        for side in (prover, verifier, prover):
            with suppress(ssl.SSLWantReadError):
                side.do_handshake()
        verifier.do_handshake()
        if name := _node_name(ssl.DER_cert_to_PEM_cert(verifier.getpeercert(binary_form=True) or b"")):
            return name
    except ssl.SSLError as error:
        found = str(error)
    expected = "one from the CA of this cluster, with its key; or set kube_node_name for the host"
    raise InputError([Problem("the kubelet's previous certificate", found, expected)])


def _save_files(host: Host) -> None:
    """Copy each file that a renewal can replace. No CA is among them."""
    directory = SAVED + time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(host.clock.time()))
    os.makedirs(host.path(directory), mode=0o700, exist_ok=True)
    for certificate in (*control_plane_paths(host), KUBELET_CLIENT, KUBELET_CONF, KUBELET_SERVING):
        for path in filter(host.exists, sorted({certificate, key_path(certificate)})):
            host.write(directory + path, host.read(path), 0o600)


def _verify(host: Host, node_name: str, nodes: Collection[str]) -> list[str]:
    """Wait until each client of the API has written to it, and the Nodes are Ready. Return the Nodes beyond `nodes`.

    A Node stays Ready while kube-controller-manager is locked out, so only a renewed Lease shows that a client works.
    """
    leaders = [name for name in _LEADERS if manifest_flags(host, name).get("leader-elect") != "false"]
    silent = {*(("kube-system", name) for name in leaders), *(("kube-node-lease", name) for name in nodes)}
    first: dict[tuple[str, str], str] = {}
    others: list[str] = []

    def errors() -> Iterator[str]:
        # Through the endpoint, as the user's kubectl.
        listing = try_kubectl(host, ADMIN_CONF, "get", "--raw=/apis/coordination.k8s.io/v1/leases")
        if listing.error:
            yield f"{server_of(host.read(ADMIN_CONF))}: {listing.error}"
            return
        for lease in json.loads(listing.stdout)["items"]:
            key, renewed = (lease["metadata"]["namespace"], lease["metadata"]["name"]), lease["spec"].get("renewTime")
            if first.setdefault(key, renewed) != renewed:
                silent.discard(key)
        yield from (f"{name} does not renew its Lease in {namespace}" for namespace, name in sorted(silent))
        ready = {node["metadata"]["name"]: is_ready(node) for node in get_raw(host, "/api/v1/nodes")["items"]}
        yield from (f"the Node {name} is not Ready" for name in nodes if not ready.get(name))
        others[:] = sorted(ready.keys() - set(nodes))
        if not has_signed_kubelet(host):  # Its request for a serving certificate can wait for an approval.
            kubectl(host, "get", f"--raw=/api/v1/nodes/{node_name}/proxy/healthz", "--request-timeout=10s")

    def error() -> str:
        try:
            return "; ".join(errors())
        except OSError as failure:
            return str(failure.strerror)

    wait_for(host, "the cluster", "a working API and Ready nodes", error, interval=3)
    return others
