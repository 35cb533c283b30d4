# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and record the cluster state of a host, and probe the API servers and etcd from there."""

from __future__ import annotations

import base64
import fcntl
import json
import os
import re
import socket
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from typing import IO, Any, Optional

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration, scaled
from ..._base.urls import host_port
from ..._base.x509 import public_key_hash
from ..._linux.files import read_exact
from ..._linux.host import Host
from ..._net.host.https import HttpClient, tls_context
from ..cluster_files import EXTERNAL_ETCD_FILES
from ..next_step import ApiServer, HostState
from ..paths import API_MANIFEST, KUBERNETES_DIR, PKI, STAGING
from ..static_pods import manifest_tag
from ..versions import Version, has_minor_of, parse_version

LOCK = "/run/quorum.kube/kubeadm.lock"
LOCK_SECONDS = 900
RECORD = "/var/lib/quorum.kube/kubeadm.json"
WAS_ADOPTED = "/var/lib/quorum.kube/was-adopted"
"""A reset removes the record before it is complete. This file lets a repeated one leave the same things alone."""
# What all control plane nodes share, relative to PKI. etcd/ exists only with a stacked etcd.
SHARED_CERTS = (
    *(f"{ca}.{suffix}" for ca in ("ca", "front-proxy-ca", "etcd/ca") for suffix in ("crt", "key")),
    "sa.key",
    "sa.pub",
)

_KUBEADM_FILES = ("admin.conf", "bootstrap-kubelet.conf", "kubelet.conf", "manifests/kube-apiserver.yaml", "pki/ca.key")
# Every pod network stores its configuration and its allocated addresses here.
_CNI_DIRS = ("/etc/cni/net.d", "/var/lib/cni/networks")
# The spelling in the record is fixed, because existing hosts have it.
_RECORD_ACTIONS = {"init": "init", "join": "join", "reset": "take_back"}
_TIMEOUT_SECONDS = 2.0


@contextmanager
def host_lock(host: Host) -> Iterator[None]:
    """Wait until no other run uses kubeadm on this host, and lock others out. Raise InputError after LOCK_SECONDS."""
    attempts: list[Optional[IO[bytes]]] = []

    def take() -> list[str]:
        attempts.append(_try_lock(host.path(LOCK)))
        return [] if attempts[-1] else [f"{LOCK} is locked"]

    def watch() -> list[str]:
        obstacles = take()
        if taken := attempts[-1]:
            taken.close()
        return obstacles

    subject = "the certificate timer, or the last step of another run"
    host.wait_before_step(subject, take, LOCK_SECONDS, interval=0.2, watch=watch)
    file = attempts[-1]
    if not file:
        expected = "no other run on this host; find the process with lslocks"
        raise InputError([Problem(LOCK, f"still locked after {duration(LOCK_SECONDS)}", expected)])
    with file:
        try:
            yield
        finally:
            if kubeadm_files(host) and not host.exists(RECORD):  # A node of another tool keeps no file of a run.
                with suppress(OSError):
                    os.unlink(host.path(LOCK))
                    os.rmdir(os.path.dirname(host.path(LOCK)))


def _try_lock(path: str) -> Optional[IO[bytes]]:
    """Return the locked file, or None if another process holds it, or has just removed it."""
    # Every user who can open the file can lock it.
    os.makedirs(os.path.dirname(path), mode=0o700, exist_ok=True)
    with ExitStack() as stack, suppress(BlockingIOError, FileNotFoundError):
        file = stack.enter_context(os.fdopen(os.open(path, os.O_CREAT | os.O_WRONLY, 0o600), "wb"))
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        if os.path.samestat(os.fstat(file.fileno()), os.stat(path)):
            stack.pop_all()
            return file
    return None


def read_host_state(host: Host) -> HostState:
    """Return the state on disk. kubeadm outlives an interrupted run, so wait until it has ended."""
    state = peek_host_state(host)
    if state.record is None or state.record.get("done"):
        return state
    with host_lock(host):
        return peek_host_state(host)


def peek_host_state(host: Host) -> HostState:
    """Return the state on disk without waiting."""
    return HostState(kubeadm_files(host), ca_cert_hash(host), read_record(host))


def kubeadm_files(host: Host) -> list[str]:
    """Return the files that show that kubeadm has run."""
    return [f"{KUBERNETES_DIR}/{name}" for name in _KUBEADM_FILES if host.exists(f"{KUBERNETES_DIR}/{name}")]


def read_record(host: Host) -> Optional[dict[str, Any]]:
    """Return the record of the last kubeadm command, or None if the host is unmanaged."""
    text = read_exact(host, RECORD)
    return None if text is None else dict(json.loads(text))


def is_adopted(host: Host) -> bool:
    """Return whether another tool has set up this node. Its binaries, units and CNI files then outlast a reset."""
    return host.exists(WAS_ADOPTED) or _readable_record(host).get("action") == "adopt"


def keeps_binary(host: Host, installed: str, desired: Optional[Version]) -> bool:
    """Return whether a binary of this version may stay. An adopted node has its own patch version until an upgrade.

    That excuses neither an upgrade that was interrupted, nor static pods of another version.
    """
    if not is_adopted(host) or host.exists(f"{STAGING}/kubernetes-v{desired}"):
        return False
    api_server = parse_version(manifest_tag(host.read(API_MANIFEST)))
    return api_server in (None, desired) and has_minor_of(installed, desired)


def recorded_parts(host: Host) -> list[str]:
    """Return the parts that were unmanaged when the node was adopted, or when site has last completed on it."""
    return list(_readable_record(host).get("unmanaged", ()))


def record_parts(host: Host, unmanaged: Sequence[str]) -> bool:
    """Replace the unmanaged parts in the record of a joined node, except in check mode. Return whether they change."""
    record = _readable_record(host)
    if not record.get("done") or recorded_parts(host) == list(unmanaged):
        return False
    if not host.check_mode:
        host.write(RECORD, json.dumps({**record, "unmanaged": list(unmanaged)}))
    return True


def _readable_record(host: Host) -> dict[str, Any]:
    try:
        return read_record(host) or {}
    except (TypeError, ValueError):  # status must work with a damaged one.
        return {}


def record_start(host: Host, cluster_name: str, command: str) -> dict[str, Any]:
    """Write and return the record of a command that starts, with the files that predate the first command."""
    previous = read_record(host)
    networks = (previous or {}).get("networks", _cni_files(host))
    record = {"cluster": cluster_name, "action": _RECORD_ACTIONS[command], "done": False, "networks": networks}
    if etcd_files := list(filter(host.exists, EXTERNAL_ETCD_FILES)) if previous is None else previous.get("etcd_files"):
        record["etcd_files"] = etcd_files
    host.write(RECORD, json.dumps(record))
    return record


def record_success(host: Host, record: Mapping[str, Any]) -> None:
    """Mark the command of a record as complete."""
    host.write(RECORD, json.dumps({**record, "done": True, "authority": ca_cert_hash(host)}))


def supplied_etcd_files(host: Host) -> list[str]:
    """Return the credentials for an external etcd that the host had before the first command."""
    return [] if host.exists(f"{PKI}/etcd/ca.key") else list(_readable_record(host).get("etcd_files", ()))


def new_cni_files(host: Host) -> list[str]:
    """Return the CNI files that have appeared since the first recorded command."""
    previous = (read_record(host) or {}).get("networks")
    return [] if previous is None else [path for path in _cni_files(host) if path not in previous]


def _cni_files(host: Host) -> list[str]:
    return sorted(path for directory in _CNI_DIRS for name in ("*", ".*") for path in host.glob(f"{directory}/{name}"))


def ca_cert_hash(host: Host) -> str:
    """Return the hash of the cluster CA's public key, or "" if the host has no valid CA certificate."""
    try:
        return public_key_hash(read_exact(host, f"{PKI}/ca.crt") or "")
    except (ValueError, IndexError):
        return ""


def ready_api_servers(targets: Sequence[tuple[str, str, int]]) -> list[ApiServer]:
    """Probe each (name, address, port) without verifying certificates. Return the ready servers in the same order."""
    with ThreadPoolExecutor(max_workers=len(targets)) as pool:
        return [server for server in pool.map(lambda target: _probe(*target), targets) if server]


def _probe(name: str, address: str, port: int) -> Optional[ApiServer]:
    client = HttpClient(address, port, tls_context())
    if _request(client, "/readyz") is None:
        return None
    version = json.loads(_request(client, "/version") or b"{}").get("gitVersion", "")
    # kubeadm publishes the CA here for hosts that join.
    cluster_info = _request(client, "/api/v1/namespaces/kube-public/configmaps/cluster-info") or b""
    ca = re.search(rb"certificate-authority-data: ([A-Za-z0-9+/=]+)", cluster_info)
    return ApiServer(name, version, public_key_hash(base64.b64decode(ca.group(1)).decode("ascii")) if ca else "")


def _request(client: HttpClient, path: str, json_body: Optional[str] = None) -> Optional[bytes]:
    try:
        status, body = client.request(path, _TIMEOUT_SECONDS, json_body)
    except OSError:
        return None
    return body if status == 200 else None


def connection_error(address: str, port: int) -> str:
    """Return why a TCP connection fails, or "" if it succeeds."""
    try:
        with socket.create_connection((address, port), timeout=scaled(3)):
            return ""
    except OSError as error:
        return f"{host_port(address, port)}: {error.strerror or error}"


def listening_addresses(addresses: Sequence[str], port: int) -> list[str]:
    """Return `address:port` for each address that accepts a TCP connection."""
    with ThreadPoolExecutor() as pool:
        errors = pool.map(lambda address: connection_error(address, port), addresses)
        return [host_port(address, port) for address, error in zip(addresses, errors) if not error]


def etcd_contains_cluster(host: Host, etcd: Mapping[str, Any]) -> Optional[bool]:
    """Return whether kubeadm's `etcd.external` contains Kubernetes objects; None if no member responds."""
    entries = _etcd_range(host, etcd, {"key": "/registry/", "range_end": "/registry0"}, limit=1, keys_only=True)
    return None if entries is None else bool(entries)


def etcd_value(host: Host, etcd: Mapping[str, Any], key: str) -> bytes:
    """Return the value of a key in kubeadm's `etcd.external`; empty if it is missing, or no member responds."""
    entries = _etcd_range(host, etcd, {"key": key})
    return base64.b64decode(entries[0]["value"]) if entries else b""


def _etcd_range(host: Host, etcd: Mapping[str, Any], keys: Mapping[str, str], **options: Any) -> Optional[list[Any]]:
    context = tls_context(*(host.path(etcd[name]) for name in ("caFile", "certFile", "keyFile")))
    query = json.dumps({**{name: base64.b64encode(key.encode()).decode() for name, key in keys.items()}, **options})
    for url in etcd["endpoints"]:
        address, port = url.rpartition("//")[2].rsplit(":", 1)
        response = _request(HttpClient(address.strip("[]"), int(port), context), "/v3/kv/range", query)
        if response is not None:
            return list(json.loads(response).get("kvs", ()))
    return None
