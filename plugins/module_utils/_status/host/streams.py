# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open a stream through each kubelet and its runtime, as the API server does for kubectl exec and port-forward.

The runtime's streaming server accepts the upgrade of the connection. No port is forwarded and no process starts.
"""

from __future__ import annotations

import re
from functools import partial

from ..._base.log_text import one_line
from ..._kubeadm.host.components import kubelet_setting, manifest_flags
from ..._linux.host import Host
from ..._net.host.https import HttpClient, tls_context
from ..health import ClusterHealth
from .connections import Probe, failed_connections

_UPGRADE = ("Connection: Upgrade", "Upgrade: SPDY/3.1", "X-Stream-Protocol-Version: portforward.k8s.io")
_TLS_FLAGS = ("kubelet-certificate-authority", "kubelet-client-certificate", "kubelet-client-key")
_TIMEOUT_SECONDS = 2
_SWITCHING_PROTOCOLS = 101
# The kubelet has not tried: it lacks the API, the runtime or the pod, as just after a start (pkg/kubelet/server, 1.34).
_UNTRIED_STATUSES = (401, 403, 404, 429)
_UNTRIED = re.compile("Authorization error|rpc error|not found|failed to find")


def stream_errors(host: Host, cluster: ClusterHealth) -> tuple[tuple[str, ...], ...]:
    """Return the name and error of each ready node that fails to open a stream to its ready CoreDNS or kube-proxy."""
    flags, port = manifest_flags(host, "kube-apiserver"), kubelet_setting(host, "port") or "10250"
    if not (flags and port.isdigit()):
        return ()
    try:
        files = (host.path(flags[name]) if name in flags else None for name in _TLS_FLAGS)
        context = tls_context(*files, check_hostname=False)
    except OSError:  # The check of the next start names the file.
        return ()
    ready = (pod for pod in cluster.pods if not pod.not_ready_reason)
    pods = {pod.node: pod.name for pod in ready if pod.app in ("kube-dns", "kube-proxy")}
    probes = []
    for node in cluster.nodes:
        if node.name in pods and node.addresses and not node.not_ready_reason:
            client = HttpClient(node.addresses[0], int(port), context, headers=_UPGRADE)
            probes.append(Probe("kube-apiserver", "a stream", node.name, partial(_open, client, pods[node.name])))
    return tuple((failure.place, failure.error) for failure in failed_connections(host, probes))


def _open(client: HttpClient, pod: str) -> None:
    try:
        status, body = client.request(f"/portForward/kube-system/{pod}", _TIMEOUT_SECONDS)
    except OSError:  # Other checks report a kubelet that does not respond, or still waits for its certificate.
        return
    text = body[:300].decode(errors="replace").strip()
    if status not in (_SWITCHING_PROTOCOLS, *_UNTRIED_STATUSES) and not _UNTRIED.search(text):
        raise ConnectionError(one_line(text) or f"the kubelet returns {status}")
