# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host has of a cluster, and which API servers it reaches."""

from __future__ import annotations

import base64
import fcntl
import json
import re
import socket
import ssl
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any, Optional

from .._clients.http import HttpClient, tls_context
from .._cluster.next_step import ENDPOINT, ApiServer, HostState
from .._cluster.x509 import public_key_hash
from .._net.urls import host_port
from .files import read_exact
from .host import Host

LOCK = "/run/lock/quorum.kube-kubeadm"
RECORD = "/var/lib/quorum.kube/kubeadm.json"
KUBERNETES = "/etc/kubernetes"
AUTHORITY = f"{KUBERNETES}/pki/ca.crt"
SERVING_CERTIFICATE = f"{KUBERNETES}/pki/apiserver.crt"
NETWORKS = ("/etc/cni/net.d", "/var/lib/cni/networks")
"""Where a network of pods, whoever brings it, writes what containerd reads and which addresses it has given."""
TRACES = ("admin.conf", "bootstrap-kubelet.conf", "kubelet.conf", "manifests/kube-apiserver.yaml", "pki/ca.key")

_TIMEOUT = 2.0
_CLUSTER_INFO = "/api/v1/namespaces/kube-public/configmaps/cluster-info"


@contextmanager
def alone(host: Host) -> Iterator[None]:
    """Waits until no other run works on this host."""
    with open(host.path(LOCK), "w", encoding="ascii") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


def found(host: Host) -> HostState:
    """The host as it is on disk."""
    traces = [f"{KUBERNETES}/{name}" for name in TRACES if host.exists(f"{KUBERNETES}/{name}")]
    return HostState(traces, pin(host, AUTHORITY), read_record(host))


def found_at_rest(host: Host) -> HostState:
    """The host when nothing is at work there: what a run that was killed has begun goes on without it."""
    state = found(host)
    if state.record is None or state.record.get("done"):
        return state
    with alone(host):
        return found(host)


def read_record(host: Host) -> Optional[dict[str, Any]]:
    """What this collection has kept of its own doing on this host."""
    text = read_exact(host, RECORD)
    return None if text is None else dict(json.loads(text))


def write_record(host: Host, record: Mapping[str, Any]) -> None:
    """Keeps what has been begun or done."""
    host.write(RECORD, json.dumps(record))


def begin(host: Host, cluster: str, action: str) -> dict[str, Any]:
    """Keeps that something has begun, and which networks of pods were there before anything did; returns the record."""
    networks = (read_record(host) or {}).get("networks", _networks(host))
    record = {"cluster": cluster, "action": action, "done": False, "networks": networks}
    write_record(host, record)
    return record


def new_networks(host: Host) -> list[str]:
    """The files of networks of pods that have come to the host since it was begun with."""
    before = (read_record(host) or {}).get("networks")
    return [] if before is None else [path for path in _networks(host) if path not in before]


def _networks(host: Host) -> list[str]:
    return sorted(path for folder in NETWORKS for pattern in ("*", ".*") for path in host.glob(f"{folder}/{pattern}"))


def forget_record(host: Host) -> None:
    """Nothing of ours is on the host."""
    host.remove(RECORD)


def pin(host: Host, path: str) -> str:
    """The hash of the certificate's public key; empty without one."""
    try:
        return public_key_hash(read_exact(host, path) or "")
    except (ValueError, IndexError):
        return ""


def serving(
    control_plane: Sequence[Mapping[str, Any]], port: int, endpoint: str, endpoint_port: int
) -> list[ApiServer]:
    """The control planes whose API server is ready, in their order, and the endpoint last where it leads to one."""
    places = [(str(one["name"]), str(one["address"]), port) for one in control_plane]
    places.append((ENDPOINT, endpoint, endpoint_port))
    with ThreadPoolExecutor(max_workers=len(places)) as pool:
        return [one for one in pool.map(lambda place: _served(*place), places) if one is not None]


def _served(name: str, address: str, port: int) -> Optional[ApiServer]:
    if get(address, port, "/readyz") is None:
        return None
    version = json.loads(get(address, port, "/version") or b"{}").get("gitVersion", "")
    return ApiServer(name, version, _told_authority(get(address, port, _CLUSTER_INFO) or b""))


def _told_authority(cluster_info: bytes) -> str:
    """The pin of the CA in the ConfigMap that kubeadm makes for joining hosts."""
    match = re.search(rb"certificate-authority-data: ([A-Za-z0-9+/=]+)", cluster_info)
    return public_key_hash(base64.b64decode(match.group(1)).decode("ascii")) if match else ""


def get(
    address: str, port: int, path: str, context: Optional[ssl.SSLContext] = None, body: Optional[str] = None
) -> Optional[bytes]:
    """The body of an answer 200; None without one. Certificates are not verified unless the context does."""
    try:
        status, response = HttpClient(address, port, context or tls_context()).request(path, _TIMEOUT, body)
    except OSError:
        return None
    return response if status == 200 else None


def unreached(address: str, port: int) -> str:
    """Why no connection is made; empty when one is."""
    try:
        with socket.create_connection((address, port), timeout=3.0):
            return ""
    except OSError as error:
        place = host_port(address, port)
        return f"{place}: {error.strerror or error}"


def etcd_holds_cluster(host: Host, endpoints: Sequence[str], files: Mapping[str, str]) -> bool:
    """Whether etcd has objects of Kubernetes: a cluster was made on it before. False when no member answers."""
    context = tls_context(*(host.path(files[name]) for name in ("caFile", "certFile", "keyFile")))
    key, end = (base64.b64encode(text).decode() for text in (b"/registry/", b"/registry0"))
    question = json.dumps({"key": key, "range_end": end, "limit": 1, "keys_only": True})
    for endpoint in endpoints:
        address, dummy, port = endpoint.rpartition("//")[2].rpartition(":")
        answer = get(address.strip("[]"), int(port), "/v3/kv/range", context, question)
        if answer is not None:
            return bool(json.loads(answer).get("kvs"))
    return False
