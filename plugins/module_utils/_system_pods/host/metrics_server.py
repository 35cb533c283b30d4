# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module metrics_server: install or remove metrics-server."""

from __future__ import annotations

import base64
import json
import shutil
from collections.abc import Sequence

from ..._base.data import Params, Result
from ..._downloads.mirrors import Downloads
from ..._drain.drain import is_ready
from ..._kubeadm.config import KUBEADM
from ..._kubeadm.host.components import has_signed_kubelet
from ..._kubeadm.host.kubectl import get_raw, kubectl
from ..._linux.host import Host
from ..metrics_server import NAME, Object, checksum, image, is_managed, objects

APPLY = ("apply", "--server-side", "--field-manager=quorum.kube", "--force-conflicts", "--validate=false")
PODS = f"/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3D{NAME}"
# ImagePullBackOff is not final: a mirror that is still filling its cache fails the first pull.
FINAL_STATES = frozenset(("ready", "CrashLoopBackOff"))


def send(host: Host, items: Sequence[Object], *args: str) -> str:
    return kubectl(host, *args, "--filename=-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))


def label(item: Object) -> str:
    return f"{item['kind']}/{item['metadata']['name']}"


def container_states(host: Host) -> set[str]:
    """Return "ready", "running", or why a container waits, for all pods."""
    pods = get_raw(host, PODS, seconds=60)["items"]
    statuses = (status for pod in pods for status in pod["status"].get("containerStatuses", ()))
    states = ((status["ready"], name, state) for status in statuses for name, state in status["state"].items())
    return {"ready" if ready else state.get("reason", name) for ready, name, state in states}


def issue_certificate(host: Host) -> dict[str, str]:
    """Return the data of a TLS Secret that lasts as long as a cluster CA. Its own CA signs nothing else."""
    directory = f"{host.tmpdir()}/{NAME}"
    # These values only keep kubeadm from examining the host.
    node = {
        "kind": "InitConfiguration",
        "localAPIEndpoint": {"advertiseAddress": "192.0.2.1"},
        "nodeRegistration": {"name": NAME, "criSocket": "unix:///dev/null"},
    }
    cluster = {
        "kind": "ClusterConfiguration",
        "kubernetesVersion": host.run(["kubeadm", "version", "--output=short"], check=True).stdout.strip(),
        "certificatesDir": host.path(directory),
        "certificateValidityPeriod": "87600h",
        "apiServer": {"certSANs": [f"{NAME}.kube-system.svc"]},
    }
    config = f"{directory}/kubeadm.yaml"
    host.write(config, "\n---\n".join(json.dumps({"apiVersion": KUBEADM, **each}) for each in (node, cluster)), 0o600)
    for name in ("ca", "apiserver"):
        host.run(["kubeadm", "init", "phase", "certs", name, f"--config={host.path(config)}"], timeout=60, check=True)
    files = {"ca.crt": "ca.crt", "tls.crt": "apiserver.crt", "tls.key": "apiserver.key"}
    data = {key: base64.b64encode(host.read(f"{directory}/{name}").encode()).decode() for key, name in files.items()}
    shutil.rmtree(host.path(directory))
    return data


def install(host: Host, outdated: list[Object], timeout: int) -> list[Object]:
    """Apply the objects, and return those that have changed."""
    if not has_signed_kubelet(host):
        host.warn(
            "metrics-server is not installed, because the kubelets have no signed certificates; "
            "set serverTLSBootstrap: true in kubeadm_kubelet_configuration, or kube_metrics_server: false"
        )
        return []
    if host.check_mode:
        return outdated
    workload = [item for item in outdated if item["kind"] != "APIService"]
    if workload:
        send(host, workload, *APPLY)
    if workload == outdated:
        return outdated
    timeout = timeout if any(map(is_ready, get_raw(host, "/api/v1/nodes", seconds=60)["items"])) else 0
    states = host.poll(lambda: container_states(host), lambda found: bool(found & FINAL_STATES), timeout, interval=2)
    if "ready" not in states:
        found = ", ".join(sorted(states)) or "no node is ready for it"
        host.warn(
            f"kubectl top does not work yet, because metrics-server is not ready ({found}); "
            f"see kubectl --namespace=kube-system describe pods --selector=k8s-app={NAME}, and repeat the run"
        )
        return workload
    send(host, outdated[-1:], *APPLY)
    return outdated


def work(host: Host, params: Params) -> Result:
    desired = objects(params["cluster_configuration"], tls={})
    existing = json.loads(send(host, desired, "get", "--ignore-not-found", "--output=json") or "{}").get("items", [])
    changed: list[Object] = []
    if not params["enabled"]:
        changed = list(filter(is_managed, reversed(existing)))
        if changed and not host.check_mode:
            send(host, changed, "delete", "--ignore-not-found")
    elif all(map(is_managed, existing)):
        tls = next((item["data"] for item in existing if item["kind"] == "Secret"), None) or issue_certificate(host)
        name = image(params["cluster_configuration"], params["version"])
        downloads = Downloads.from_option(params["downloads"])
        is_local = params["source"] == "local"  # A bundle has verified the pin, and then changed the digest.
        desired = objects(params["cluster_configuration"], tls, name if is_local else downloads.image_reference(name))
        current = set(map(checksum, existing))
        outdated = [item for item in desired if checksum(item) not in current]
        changed = install(host, outdated, params["timeout"]) if outdated else []
        if changed and not is_local and (warning := downloads.image_warning(name)):
            host.warn(warning)
    elif not any(item["kind"] == "APIService" for item in existing):
        foreign = ", ".join(label(item) for item in existing if not is_managed(item))
        host.warn(
            f"metrics-server is not installed, because another installation has left {foreign}; "
            "delete these objects and repeat the run, or set kube_metrics_server: false"
        )
    return {"changed": bool(changed), "objects": list(map(label, changed))}
