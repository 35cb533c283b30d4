# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of a node that only read. They run in status, and before and after a change."""

from __future__ import annotations

import json
import socket
from collections.abc import Callable
from functools import partial
from urllib.parse import urlsplit

from ..._base.host.timeouts import duration, scaled
from ..._kubeadm.config import server_of
from ..._kubeadm.host.components import kubelet_setting
from ..._kubeadm.host.control_plane import api_error
from ..._kubeadm.host.kubectl import create_raw, get_raw, kubectl, local_api_server
from ..._kubeadm.host.pods import duplicate_pods, proxy_error, token_error
from ..._kubeadm.paths import ADMIN_CONF, KUBELET_CONF, manifest_path
from ..._kubeadm.static_pods import list_flag, parse_flags
from ..._linux.host import Host
from ..._net.host.https import status_code
from ..checks import pressures
from ..permissions import Object, denied, granted
from .cluster_dns import resolve_cluster_names, resolver_error

REQUEST_ERRORS = (OSError, ValueError, LookupError)
_SYSTEM = "/api/v1/namespaces/kube-system"
_ENDPOINT_CONNECTIONS = 3
_KUBE_PROXY_PORT = 10256
_APIS = (
    "admissionregistration.k8s.io/v1",
    "apps/v1",
    "batch/v1",
    "certificates.k8s.io/v1",
    "coordination.k8s.io/v1",
    "discovery.k8s.io/v1",
    "networking.k8s.io/v1",
    "policy/v1",
    "storage.k8s.io/v1",
)
_POD = {
    "metadata": {"generateName": "quorum-kube-check-"},
    "spec": {
        "automountServiceAccountToken": True,
        "containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10"}],
    },
}


def read_only_checks(host: Host, node_name: str) -> dict[str, Callable[[], str]]:
    """Return the checks by name. Each returns what it has seen fail, or "", or raises one of REQUEST_ERRORS."""
    return {
        "apis": partial(_apis, host),
        "controllers": partial(_controllers, host),
        "dns": partial(_dns, host),
        "duplicates": partial(_duplicates, host),
        "endpoint": partial(_endpoint, host),
        "logs": partial(_logs, host, node_name),
        "new-pod": partial(_new_pod, host),
        "pressure": partial(_pressure, host, node_name),
        "proxy": lambda: proxy_liveness_error() or proxy_error(host),
        "resolver": partial(resolver_error, host),
        "token": partial(token_error, host),
    }


def review(host: Host, reviews: Object) -> list[str]:
    """Return "true" or "false" for each SubjectAccessReview of a List. Raise OSError."""
    create = ("create", "--filename=-", "--validate=false", "--output=jsonpath={.status.allowed} ")
    return kubectl(host, *create, "--request-timeout=10s", stdin=json.dumps(reviews), timeout=20).split()


def wrong_permissions(host: Host, reviews: Object) -> list[str]:
    """Return what strangers may do, and what components may not. Raise OSError."""
    allowed = review(host, reviews)
    return [*granted(reviews, allowed), *denied(reviews, allowed)]


def proxy_liveness_error(port: int = _KUBE_PROXY_PORT) -> str:
    """Return why a kube-proxy that listens does not apply changes, or "". Its pod has no probe."""
    try:
        with socket.create_connection(("localhost", port), timeout=scaled(5)) as connection:
            connection.sendall(b"GET /livez HTTP/1.0\r\n\r\n")
            return "kube-proxy reports that its rules are outdated" if status_code(connection.recv(4096)) == 503 else ""
    except socket.timeout:
        return f"kube-proxy does not respond within {duration(5)}"
    except OSError:
        return ""


def _dns(host: Host) -> str:
    server = kubelet_setting(host, "clusterDNS")
    if not server:
        return "the kubelet has no clusterDNS"
    try:
        resolve_cluster_names(host, server)
    except OSError as error:
        return f"DNS at {server} fails: {error.strerror or error}"
    return ""


def _pressure(host: Host, node_name: str) -> str:
    found = ", ".join(pressures(get_raw(host, f"/api/v1/nodes/{node_name}", "kubelet")))
    return f"the node reports {found}, and evicts pods" if found else ""


def _endpoint(host: Host) -> str:
    """Connect to the API endpoint.

    The kubelet of a control plane node uses its own API server. Open connections survive a broken endpoint.
    """
    server = urlsplit(server_of(host.read(ADMIN_CONF if local_api_server(host) else KUBELET_CONF)))
    name = server.hostname or ""
    for _connection in range(_ENDPOINT_CONNECTIONS):
        if error := api_error(host, name, server.port or 443, name):
            return f"a new connection to {server.netloc} fails: {error}"
    return ""


def _duplicates(host: Host) -> str:
    """Find the pods that containerd has lost, and has started again."""
    names = ", ".join(duplicate_pods(host))
    return f"these pods run twice: {names}" if names else ""


def _apis(host: Host) -> str:
    """Find the main APIs that are turned off."""
    groups = get_raw(host, "/apis")["groups"]
    served = {version["groupVersion"] for group in groups for version in group["versions"]}
    missing = ", ".join(api for api in _APIS if api not in served)
    return f"the API server does not serve {missing}" if missing else ""


def _new_pod(host: Host) -> str:
    """Create a pod as a dry run."""
    volumes = create_raw(host, f"{_SYSTEM}/pods?dryRun=All", _POD)["spec"].get("volumes", ())
    has_token = any(volume["name"].startswith("kube-api-access-") for volume in volumes)
    return "" if has_token else "a new pod gets no token"


def _controllers(host: Host) -> str:
    """Find the default controllers that are turned off.

    Only the leader runs its controllers, and most have no effect that is quick to see. So read the flags.
    """
    manifest = host.read(manifest_path("kube-controller-manager"))
    names = list_flag(manifest, "controllers") or ["*"]
    stopped = [name[1:] for name in names if name.startswith("-")]
    if dict(parse_flags(manifest)).get("enable-garbage-collector", "").lower() in ("0", "f", "false"):
        stopped.append("garbage-collector")
    if "*" not in names:
        return "--controllers lacks *, so the default controllers do not run"
    return f"the flags of kube-controller-manager turn these controllers off: {', '.join(stopped)}" if stopped else ""


def _logs(host: Host, node_name: str) -> str:
    """Read a log through the API server and the kubelet.

    `kubectl exec` and `port-forward` take the same path. Only a control plane node may ask.
    """
    if local_api_server(host):
        path = f"{_SYSTEM}/pods/kube-scheduler-{node_name}/log?limitBytes=1"
        try:
            kubectl(host, "get", f"--raw={path}", "--request-timeout=10s")
        except OSError as error:
            return f"kubectl logs fails: {error.strerror or error}"
    return ""
