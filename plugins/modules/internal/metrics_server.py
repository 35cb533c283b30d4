#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: metrics_server
short_description: "Internal: install or remove metrics-server"
description:
  - Requires a control plane node whose API server is ready.
  - Changes nothing if the cluster has another metrics-server.
  - Registers the API only after a pod is ready, because an unavailable API blocks the deletion of namespaces.
options:
  enabled: {type: bool, default: true, description: Whether metrics-server runs.}
  cluster_configuration: {type: dict, default: {}, description: Its C(imageRepository) selects the image.}
  timeout: {type: int, default: 120, description: "Seconds to wait for the first pod. After that, the module warns."}
attributes:
  diff_mode:
    support: none
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Install metrics-server
  quorum.kube.internal.metrics_server:
"""

RETURN = r"""
objects: {type: list, elements: str, returned: success, description: The changed objects as C(KIND/NAME).}
"""

import json
from collections.abc import Sequence

from ...module_utils._addons.metrics_server import NAME, Object, checksum, is_managed, objects
from ...module_utils._kubeadm.host.control_plane import kubectl
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._nodes.drain import is_ready
from ...module_utils._nodes.host.node import get
from ...module_utils._status.host.health import has_signed_kubelet

ARGUMENT_SPEC = {
    "enabled": {"type": "bool", "default": True},
    "cluster_configuration": {"type": "dict", "default": {}},
    "timeout": {"type": "int", "default": 120},
}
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
    statuses = (status for pod in get(host, PODS)["items"] for status in pod["status"].get("containerStatuses", ()))
    states = ((status["ready"], name, state) for status in statuses for name, state in status["state"].items())
    return {"ready" if ready else state.get("reason", name) for ready, name, state in states}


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
    timeout = timeout if any(map(is_ready, get(host, "/api/v1/nodes")["items"])) else 0
    states = host.poll(lambda: container_states(host), FINAL_STATES.intersection, timeout, interval=2)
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
    desired = objects(params["cluster_configuration"])
    existing = json.loads(send(host, desired, "get", "--ignore-not-found", "--output=json") or "{}").get("items", [])
    changed: list[Object] = []
    if not params["enabled"]:
        changed = list(filter(is_managed, reversed(existing)))
        if changed and not host.check_mode:
            send(host, changed, "delete", "--ignore-not-found")
    elif all(map(is_managed, existing)):
        current = set(map(checksum, existing))
        outdated = [item for item in desired if checksum(item) not in current]
        changed = install(host, outdated, params["timeout"]) if outdated else []
    elif not any(item["kind"] == "APIService" for item in existing):
        foreign = ", ".join(label(item) for item in existing if not is_managed(item))
        host.warn(
            f"metrics-server is not installed, because another installation has left {foreign}; "
            "delete these objects and repeat the run, or set kube_metrics_server: false"
        )
    return {"changed": bool(changed), "objects": list(map(label, changed))}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
