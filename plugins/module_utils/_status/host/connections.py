# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Try the connections on which the cluster depends, from where they start.

Every component can be healthy while a firewall, a route or a certificate keeps it from reaching another one.
"""

from __future__ import annotations

import errno
import hashlib
import json
import re
import socket
import ssl
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import NamedTuple, Optional
from urllib.parse import urlsplit

from ..._base.api_json import parse_response
from ..._base.data import Params, Result
from ..._base.host.timeouts import scaled
from ..._etcd.urls import PEER_PORT
from ..._kubeadm.host.components import kubelet_setting, manifest_flags
from ..._kubeadm.host.kubectl import try_kubectl
from ..._kubeadm.paths import ADMIN_CONF, CA_CERT, KUBELET_CONF
from ..._linux.host import Host
from ..._load_balancer.haproxy import other_load_balancers
from ..._load_balancer.host import endpoint_probe
from ..._net.endpoint import Backend
from ..._net.families import family_of
from ..._net.host.dns import look_up
from ..._net.host.endpoint import ProbeRequest
from ..._net.host.https import HttpClient, tls_context
from ..._pod_network.pod_network import BRIDGE_FILE
from ..._verification.host.cluster_dns import coredns_process, from_pod, resolve_cluster_names
from ..health import OTHER_PORTS, FailedConnection, Node

_ATTEMPTS = 3
_BLOCKED = (errno.EACCES, errno.ECONNREFUSED, errno.ECONNRESET, errno.EHOSTUNREACH, errno.ENETUNREACH, errno.EPERM)
_ENDPOINT_CONNECTIONS = 6
_TIMEOUT_SECONDS = 2
_MAX_POD_PEERS = 20
_API_SERVER_PORT = 6443
_COREDNS_READY_PORT, _UNUSED_PORT = 8181, 28181
_DNS_PODS = "/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dkube-dns&resourceVersion=0"


class _LargePacketError(ConnectionError):
    """A path drops only large packets."""


class Probe(NamedTuple):
    """A connection, described as in FailedConnection. `connect` raises OSError."""

    client: str
    server: str
    place: str
    connect: Callable[[], None]
    family: str = ""  # if another probe makes the same connection with the other one


def endpoint(host: Host, name: str, port: int, api_servers: Sequence[Params]) -> Result:
    """Return what the module endpoint_probe returns for the API endpoint."""
    try:
        context = tls_context(host.path(CA_CERT) if host.exists(CA_CERT) else None, check_hostname=False)
    except OSError as error:
        return {"state": "down", "message": f"{CA_CERT} is unreadable: {error}"}
    request = ProbeRequest(name, "/readyz", [200], scaled(_TIMEOUT_SECONDS), context)
    backends = [Backend(server["name"], server["address"], _API_SERVER_PORT) for server in api_servers]
    target = endpoint_probe.Target(name, port, [], backends)
    return endpoint_probe.probe(request, target, _ENDPOINT_CONNECTIONS, _ENDPOINT_CONNECTIONS)


def failed_connections(host: Host, probes: Iterable[Probe]) -> tuple[FailedConnection, ...]:
    """Run the probes in parallel, and return those that fail at every attempt."""

    def failure(probe: Probe) -> Optional[FailedConnection]:
        errors: list[Exception] = []
        for attempt in range(_ATTEMPTS):
            host.clock.sleep(attempt / 2)
            try:
                probe.connect()
            except (OSError, ValueError) as error:
                errors.append(error)
            else:
                return None
        # A server that is only slow also misses small requests.
        others = [error for error in errors if not isinstance(error, _LargePacketError)]
        last = (others or errors)[-1]
        text = "timed out" if isinstance(last, socket.timeout) else getattr(last, "strerror", "") or str(last)
        if probe.family:
            text += f" over {probe.family}"
        return FailedConnection(
            probe.client,
            probe.server,
            probe.place,
            text,
            only_large_packets=not others,
            may_be_blocked=_may_be_blocked(last),
        )

    with ThreadPoolExecutor(max_workers=32) as pool:
        return tuple(filter(None, pool.map(failure, probes)))


def _may_be_blocked(error: Exception) -> bool:
    if isinstance(error, ssl.SSLError):  # Its errno is a code of OpenSSL.
        return False
    return isinstance(error, (socket.timeout, _LargePacketError)) or getattr(error, "errno", None) in _BLOCKED


def standby_probes(host: Host, etcd_peers: Sequence[str]) -> Iterator[Probe]:
    """Yield the connections that matter only after the etcd leader or the active load balancer has changed."""
    for address in etcd_peers:
        yield Probe("etcd", f"port {PEER_PORT}", address, partial(_connect, address, PEER_PORT))
    for address, port in other_load_balancers(host.read("/etc/haproxy/haproxy.cfg")):
        yield Probe("haproxy", f"port {port}", address, partial(_connect, address, port))


def api_server_probes(host: Host, nodes: Sequence[Node]) -> Iterator[Probe]:
    """Yield the connections of the local API server, with its certificates. One etcd member is enough for /readyz."""
    flags = manifest_flags(host, "kube-apiserver")

    def files(*names: str) -> list[Optional[str]]:
        return [host.path(flags[name]) if name in flags else None for name in names]

    tls = files("etcd-cafile", "etcd-certfile", "etcd-keyfile")
    for url in map(urlsplit, re.findall(r"https://(?:[\w.-]+|\[[\da-f:]+\]):\d{1,4}\b", flags.get("etcd-servers", ""))):
        address = url.hostname or ""
        yield Probe("kube-apiserver", "etcd", address, partial(_get, address, url.port or 0, "/version", tls))
    tls = files("kubelet-certificate-authority", "kubelet-client-certificate", "kubelet-client-key")
    port = kubelet_setting(host, "port") or "10250"
    for node in nodes:
        if flags and node.addresses and not node.not_ready_reason and port.isdigit():
            connect = partial(_get, node.addresses[0], int(port), "/healthz", tls)
            yield Probe("kube-apiserver", "the kubelet", node.name, connect)


def pod_probes(host: Host, is_dual_stack: bool = False) -> Iterator[Probe]:
    """Yield the connections of a pod: to the DNS Service, and to pods of other nodes.

    CoreDNS runs on every node, so its pods serve as both ends, and no pod has to be created.
    """
    service, domain = kubelet_setting(host, "clusterDNS"), kubelet_setting(host, "clusterDomain")
    if not (service and domain):
        return
    name, pid = f"kubernetes.default.svc.{domain}", coredns_process(host)
    in_pod = partial(from_pod, host, pid)
    yield Probe("pods", f"DNS at {service}", "", partial(resolve_cluster_names, host, service))
    all_addresses = _dns_pod_addresses(host) if is_dual_stack else {}
    for node, primary in _dns_pods(host):
        for address in all_addresses.get((node, primary), [primary]):
            family = family_of(address) if is_dual_stack else ""
            yield Probe("pods", "CoreDNS", node, partial(in_pod, partial(_query_pod, name, address)), family)
            if pid and host.exists(BRIDGE_FILE):  # Another pod network can have policies of its own kinds.
                yield Probe("pods", OTHER_PORTS, node, partial(in_pod, partial(_try_other_ports, address)), family)


def _query_pod(name: str, address: str) -> None:
    """Send a large query. If it times out, a small one on the same port shows whether its size is the cause."""
    query = partial(look_up, name, address, tcp=True, timeout=scaled(_TIMEOUT_SECONDS))
    try:
        query(large=True)
    except socket.timeout as error:
        query()
        raise _LargePacketError("large requests time out, but small ones work") from error


def _try_other_ports(address: str) -> None:
    """A reset from an unused port proves the path. A filter can send one too, so also try a port that is in use."""
    with suppress(ConnectionRefusedError):
        _connect(address, _UNUSED_PORT)
    try:
        _connect("localhost", _COREDNS_READY_PORT)
    except OSError:  # The Corefile has another port.
        return
    _connect(address, _COREDNS_READY_PORT)


def external_lb_error(host: Host, address: str, port: Optional[int]) -> str:
    """Return why the external load balancer accepts no connection, or "". Without a port, test nothing."""
    probes = [Probe("clients", "the load balancer", address, partial(_connect, address, port))] if port else []
    return next((failure.error for failure in failed_connections(host, probes)), "")


def _dns_pods(host: Host) -> list[tuple[str, str]]:
    """Return the node and address of ready CoreDNS pods. In a large cluster, each node gets its own sample."""
    # A node may read Endpoints, but no EndpointSlices (plugin/pkg/auth/authorizer/rbac/bootstrappolicy, 1.37).
    result = try_kubectl(host, KUBELET_CONF, "get", "--raw=/api/v1/namespaces/kube-system/endpoints/kube-dns")
    subsets = [] if result.rc else json.loads(result.stdout).get("subsets", [])
    pods = [(entry.get("nodeName", ""), entry["ip"]) for subset in subsets for entry in subset.get("addresses", ())]
    # With another sample after a run than before it, an old problem would seem new.
    pods.sort(key=lambda pod: hashlib.sha256(f"{socket.gethostname()} {pod[0]}".encode()).digest())
    return sorted(pods[:_MAX_POD_PEERS])


def _dns_pod_addresses(host: Host) -> dict[tuple[str, str], list[str]]:
    """Return all addresses of each CoreDNS pod, by its node and any one of them. Endpoints have only one family.

    A worker node may list the pods only for the enforcement of NetworkPolicy. Without that, this returns nothing.
    """
    result = try_kubectl(host, ADMIN_CONF if host.exists(ADMIN_CONF) else KUBELET_CONF, "get", f"--raw={_DNS_PODS}")
    if result.rc:
        return {}
    found = {}
    for pod in parse_response(result.stdout)["items"]:
        addresses = [entry["ip"] for entry in pod["status"].get("podIPs", ())]
        if pod["status"].get("phase") == "Running":  # One that has ended still shows an address that is free again.
            found.update({(pod["spec"]["nodeName"], address): addresses for address in addresses})
    return found


def _connect(address: str, port: int) -> None:
    socket.create_connection((address, port), scaled(_TIMEOUT_SECONDS)).close()


def _get(address: str, port: int, path: str, tls_files: Sequence[Optional[str]]) -> None:
    status = HttpClient(address, port, tls_context(*tls_files, check_hostname=False)).request(path, _TIMEOUT_SECONDS)[0]
    if status != 200:
        raise ConnectionError(f"{path} returns {status}")
