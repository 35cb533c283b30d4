# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the cluster's DNS as a pod does, and compare the name servers of CoreDNS with those of its node."""

from __future__ import annotations

import ctypes
import random
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial

from ..._base.host.timeouts import scaled
from ..._kubeadm.host.cluster_state import is_adopted
from ..._kubeadm.host.components import kubelet_paths, kubelet_setting
from ..._kubeadm.host.pods import system_processes
from ..._linux.host import Host
from ..._linux.processes import find_host_processes, read_process
from ..._net.host.dns import UnknownNameError, look_up
from ..name_servers import RESOLV_CONF, is_loopback, name_servers, upstreams

_TIMEOUT_SECONDS = 2
_CLONE_NEWNET = 0x40000000


def coredns_process(host: Host) -> int:
    """Return the ID of the node's newest CoreDNS, or 0."""
    processes = filter(None, (read_process(host, pid) for pid in system_processes(host, "coredns")))
    return max(((process.started, process.pid) for process in processes), default=(0, 0))[1]


def from_pod(host: Host, pid: int, connect: Callable[[], None]) -> None:
    """Connect from the network namespace of a process, or from the host if `pid` is 0 or has ended."""

    def enter_and_connect() -> None:
        if host.exists(f"/proc/{pid}/ns/net"):
            with open(host.path(f"/proc/{pid}/ns/net"), "rb") as namespace:
                if ctypes.CDLL(None).setns(namespace.fileno(), _CLONE_NEWNET):
                    raise OSError("cannot enter the network namespace of CoreDNS")
        connect()

    with ThreadPoolExecutor(max_workers=1) as pool:  # The namespace applies to one thread, which ends here.
        pool.submit(enter_and_connect).result()


def resolve(host: Host, server: str, port: int = 53, name: str = "kubernetes.default") -> None:
    """Raise OSError unless a server knows the name of a Service or a namespace."""
    look_up(f"{name}.svc.{kubelet_setting(host, 'clusterDomain')}", server, port=port, timeout=scaled(_TIMEOUT_SECONDS))


def resolve_cluster_names(host: Host, server: str) -> None:
    """Raise OSError unless a pod of this node resolves names of two namespaces. Without CoreDNS, the host asks."""
    pid = coredns_process(host)
    from_pod(host, pid, partial(resolve, host, server))
    if pid:
        # This namespace always exists. CoreDNS knows the name of each one that it serves (plugin/kubernetes, 1.12).
        from_pod(host, pid, partial(resolve, host, server, name="kube-node-lease"))


def resolver_error(host: Host, of_new_pod: str = "") -> str:
    """Return why the next CoreDNS pod of this node would exit for its name servers, or "".

    `of_new_pod` is the resolv.conf that a test pod has got. Without it, the kubelet's file counts.
    """
    corefile, path = _corefile(host), _kubelet_resolv_conf(host)
    if corefile and RESOLV_CONF not in upstreams(corefile):
        return ""
    if not corefile and is_adopted(host):  # A drain has moved the pod, whose Corefile may have its own servers.
        return ""
    if not of_new_pod and not (corefile and host.exists(path)):
        return ""
    servers = name_servers(of_new_pod or host.read(path))
    if not all(map(is_loopback, servers)):
        return ""
    found = f"only the loopback address {', '.join(servers)}" if servers else "no name server"
    return f"a new CoreDNS pod gets {found} from the kubelet's resolvConf {path!r}"


def stale_name_servers(host: Host) -> list[str]:
    """Return the name servers that CoreDNS has from the start of its pod, and that its node has replaced since."""
    pid, current = coredns_process(host), name_servers(host.read(_kubelet_resolv_conf(host)))
    if not pid or RESOLV_CONF not in upstreams(_corefile(host)) or all(map(is_loopback, current)):
        return []
    return [server for server in name_servers(host.read(f"/proc/{pid}/root{RESOLV_CONF}")) if server not in current]


def forwarding_error(host: Host) -> str:
    """Return how the cluster's DNS fails for an outside name, although all name servers of the node respond, or ""."""
    pid, servers = coredns_process(host), name_servers(host.read(_kubelet_resolv_conf(host)))
    service = kubelet_setting(host, "clusterDNS")
    if not (pid and servers and service and upstreams(_corefile(host))):
        return ""
    try:
        for server in servers:
            _ask_outside(server, 0.5)
    except OSError:  # The hosts are offline, too.
        return ""
    try:
        from_pod(host, pid, partial(_ask_outside, service, scaled(2 * _TIMEOUT_SECONDS)))
    except OSError as error:
        return str(error.strerror or error).partition(" for ")[0]  # The name is random.
    return ""


def _ask_outside(server: str, timeout: float) -> None:
    """No server knows this name (RFC 6761), but CoreDNS has to ask one. A new name avoids its cache."""
    with suppress(UnknownNameError):
        look_up(f"quorum-kube-{random.getrandbits(32):x}.invalid", server, timeout=timeout)


def _kubelet_resolv_conf(host: Host) -> str:
    flags = next((process.flags for process in find_host_processes(host, "kubelet")), {})
    return kubelet_paths(host, flags).get("resolvConf", RESOLV_CONF)


def _corefile(host: Host) -> str:
    """Return the Corefile of the node's CoreDNS pod, or "". The volume also exists while its container crashes."""
    for logs in host.glob("/var/log/pods/kube-system_coredns-*"):
        for path in host.glob(f"/var/lib/kubelet/pods/{logs.rpartition('_')[2]}/volumes/*configmap/*/Corefile"):
            return host.read(path)
    return ""
