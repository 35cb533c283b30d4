# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations on a running control plane node. They use its own API server, so they work without the API endpoint."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from typing import Any

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._base.x509 import alternative_names
from ..._linux.host import Host
from ..._linux.sockets import listening
from ..._net.endpoint import OK
from ..._net.host.endpoint import ProbeRequest
from ..._net.host.https import tls_context
from ..config import KUBEADM, as_v1beta4
from ..paths import MANIFESTS, PKI
from ..static_pods import RESTARTED_AT
from .documents import as_yaml, parse_yaml
from .kubectl import WAIT_SECONDS, get_raw, kubectl, local_api_server

_BACK_OFF_SECONDS = 30
# Kubernetes documentation, "Ports and Protocols".
_PORTS = {"kube-controller-manager": 10257, "kube-scheduler": 10259}
_ETCD_PORT = 2379
_READY = '..conditions[?(@.type=="Ready")]'


def api_error(host: Host, address: str, port: int, name: str, timeout: float = 3) -> str:
    """Return why no ready API server of this cluster responds there with a certificate for `name`, or ""."""
    context = tls_context(host.path(f"{PKI}/ca.crt"), check_hostname=False)
    attempt = ProbeRequest(name, "/readyz", (200, 401, 403), timeout, context).send(address, port)
    return "" if attempt.kind == OK else attempt.detail


def wait_for(host: Host, place: str, expected: str, error: Callable[[], str], interval: float = 0.5) -> None:
    """Call `error` until it returns "". Raise InputError with its last text after WAIT_SECONDS."""
    if found := host.poll(error, lambda text: not text, WAIT_SECONDS, interval=interval):
        raise _timeout_error(place, found, expected)


def require_before_step(host: Host, place: str, expected: str, error: Callable[[], str]) -> None:
    """Like `wait_for`, where a disruptive step follows. See `Host.wait_before_step`."""

    def errors() -> list[str]:
        return [text] if (text := error()) else []

    if found := host.wait_before_step(f"{place} (expected {expected})", errors, WAIT_SECONDS, interval=0.5):
        raise _timeout_error(place, found[0], expected)


def _timeout_error(place: str, found: str, expected: str) -> InputError:
    advice = f"{expected} within {duration(WAIT_SECONDS)}; fix that and repeat the run"
    return InputError([Problem(place, found, advice)])


def edit_config_map(host: Host, namespace: str, name: str, key: str, edit: Callable[[str], str]) -> None:
    """Replace the text of a key with `edit(text)`, if the ConfigMap exists and has that key."""
    target = ("configmap", name, f"--namespace={namespace}")
    data = json.loads(kubectl(host, "get", *target, "--ignore-not-found", "--output=json") or "{}").get("data", {})
    if key in data and (text := edit(data[key])) != data[key]:
        kubectl(host, "patch", *target, "--type=merge", f"--patch={json.dumps({'data': {key: text}})}")


def cluster_configuration(host: Host) -> dict[str, Any]:
    """Return the ClusterConfiguration from which kubeadm sets up and upgrades control plane nodes."""
    found = json.loads(kubectl(host, "get", "configmap", "kubeadm-config", "--namespace=kube-system", "--output=json"))
    return as_v1beta4(parse_yaml(host, found.get("data", {}).get("ClusterConfiguration", "")))


def patch_cluster_configuration(host: Host, patch: Mapping[str, Any]) -> None:
    """Apply a JSON merge patch (RFC 7386) to the ClusterConfiguration."""
    key = "ClusterConfiguration"
    edit_config_map(host, "kube-system", "kubeadm-config", key, lambda text: as_yaml(host, text, patch))


def restarted_manifest(host: Host, manifest: str, spec: Mapping[str, Any]) -> str:
    """Return a manifest with other parts of its `spec`. The kubelet replaces the pod even if only its files change."""
    metadata = {"annotations": {RESTARTED_AT: str(host.clock.time())}}
    return as_yaml(host, manifest, {"metadata": metadata, "spec": spec})


def reissue_api_certificate(host: Host, node_name: str, added: Sequence[str] = (), removed: Sequence[str] = ()) -> None:
    """Reissue the API server certificate with SANs added or removed, and wait until it serves the new SANs.

    It needs no restart, because it watches both files (k8s.io/apiserver pkg/server/dynamiccertificates, 1.33 to 1.37).
    """
    address, port = _required_api_server(host)
    staging = os.path.join(host.tmpdir(), "pki")
    for name in ("ca.crt", "ca.key"):
        host.write(f"{staging}/{name}", host.read(f"{PKI}/{name}"), 0o600)
    present = alternative_names(host.read(f"{PKI}/apiserver.crt"))
    sans = [name for name in (*present, *added) if name and name not in removed]
    cluster = {**cluster_configuration(host), "certificatesDir": host.path(staging), "apiServer": {"certSANs": sans}}
    node = {
        "apiVersion": KUBEADM,
        "kind": "InitConfiguration",
        "localAPIEndpoint": {"advertiseAddress": address, "bindPort": port},
        "nodeRegistration": {"name": node_name},
    }
    config = f"{staging}/kubeadm.yaml"
    host.write(config, f"{json.dumps(node)}\n---\n{json.dumps(cluster)}", 0o600)
    phase = ["init", "phase", "certs", "apiserver", f"--config={host.path(config)}"]
    host.run(["kubeadm", *phase], timeout=WAIT_SECONDS, check=True)
    # The certificate goes last, so that a run that ends in between is repeated.
    for name, mode in (("apiserver.key", 0o600), ("apiserver.crt", 0o644)):
        host.write(f"{PKI}/{name}", host.read(f"{staging}/{name}"), mode)
    wait_for(host, "kube-apiserver", "its new certificate", lambda: api_error(host, address, port, sans[-1]))


def restart_component(host: Host, name: str) -> None:
    """Restart kube-apiserver, kube-controller-manager or kube-scheduler, and wait until it is healthy.

    The process gets SIGTERM and the kubelet replaces it, so an interrupted run cannot leave the component stopped.
    """
    old = terminate_component(host, name)
    end_back_off(host, name, old)
    wait_for_component(host, name, old)


def terminate_component(host: Host, name: str) -> set[int]:
    """Send SIGTERM to the processes of a control plane component, and return their IDs."""
    old = component_processes(host, name)
    for pid in old:
        send_signal(host, pid, "TERM")
    return old


def send_signal(host: Host, pid: int, name: str) -> None:
    """Send a signal, such as TERM, to a process if it exists."""
    host.run(["sh", "-c", f"kill -{name} {pid}"])  # minimal hosts have only the shell's kill


def end_back_off(host: Host, name: str, old: set[int]) -> None:
    """Restart the kubelet unless a component soon has a new process. After repeated exits, it waits up to 5 minutes."""
    if not host.poll(lambda: component_processes(host, name) - old, bool, _BACK_OFF_SECONDS, interval=0.5):
        host.run(["systemctl", "restart", "kubelet"])


def component_processes(host: Host, name: str) -> set[int]:
    """Return the IDs of the processes of a control plane component or a stacked etcd that listen on its port."""
    port = _ETCD_PORT if name == "etcd" else component_address(host, name)[1]
    # haproxy can have the same port on the VIP. The kernel truncates the name of a process.
    wanted = ("tcp", port, name[:15])
    return {each["pid"] for each in listening(host) if (each["protocol"], each["port"], each["process"]) == wanted}


def wait_for_component(host: Host, name: str, old: set[int]) -> None:
    """Wait until a healthy process has replaced the `old` ones of a control plane component."""
    wait_for(host, name, "a healthy new process", lambda: component_error(host, name, old))


def component_error(host: Host, name: str, old: set[int]) -> str:
    """Return why no healthy process has replaced the `old` ones of a control plane component, or ""."""
    if old & component_processes(host, name):
        return "the old process still runs"
    request = ProbeRequest(name, "/healthz" if name in _PORTS else "/readyz", (200,), 3, tls_context())
    return request.send(*component_address(host, name)).detail


def wait_for_heartbeat(host: Host, node_name: str, restarted: float, expected: str) -> None:
    """Wait until the kubelet has renewed its lease after the Unix time `restarted`, and so reaches the API."""
    path = f"/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/{node_name}"

    def error() -> str:
        try:
            lease = get_raw(host, path, "kubelet", seconds=5)
        except OSError as failure:
            return str(failure.strerror)
        renewed = datetime.fromisoformat(lease["spec"]["renewTime"].replace("Z", "+00:00"))
        return "" if renewed.timestamp() > restarted else "no heartbeat since its restart; see journalctl -u kubelet"

    wait_for(host, "kubelet", expected, error)


def wait_for_node_contact(host: Host, node_name: str) -> None:
    """Wait until a node and its pods have recovered from a restart of its API server. status reports those that do not.

    Since 1.33, its kubelet uses only that server (kubeadm's feature gate ControlPlaneKubeletLocalMode). If the restart
    outlasts the grace period, the node controller marks the pods as not ready, and gives no reason (MarkPodsNotReady in
    pkg/controller/util/node, 1.34). The kubelet corrects the Node and the pods separately, in either order.
    """
    restarted = host.clock.time()
    node = ("--namespace=kube-node-lease", f"lease/{node_name}", f"node/{node_name}")
    pods = ("pods", "--all-namespaces", f"--field-selector=spec.nodeName={node_name}")

    def get(objects: Sequence[str], fields: str) -> list[str]:
        return kubectl(host, "get", *objects, f"--output=jsonpath={fields}", "--request-timeout=5s").split()

    def is_lost() -> bool:
        try:
            renewed, ready = get(node, f"{{..spec.renewTime}} {{{_READY}.status}}")
            return (
                ready == "Unknown"
                or datetime.fromisoformat(renewed.replace("Z", "+00:00")).timestamp() < restarted
                or "False" in get(pods, f"{{range {_READY}}}{{.status}}{{.reason}} {{end}}")
            )
        except (OSError, ValueError):  # such as a deleted Node
            return False

    host.poll(is_lost, lambda lost: not lost, WAIT_SECONDS, interval=1)


def component_address(host: Host, name: str) -> tuple[str, int]:
    """Return the address and port on which a control plane component listens."""
    return ("127.0.0.1", _PORTS[name]) if name in _PORTS else _required_api_server(host)


def _required_api_server(host: Host) -> tuple[str, int]:
    if local := local_api_server(host):
        return local
    raise InputError([Problem(MANIFESTS, "no API server from kubeadm", "a control plane node")])
