# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module container_runtime_test: test whether a node starts pods."""

from __future__ import annotations

import json
import secrets

from ..._base.data import Params, Result
from ..._base.host.timeouts import duration
from ..._kubeadm.host.kubectl import try_kubectl
from ..._kubeadm.paths import KUBELET_CONF, MANIFESTS
from ..._linux.host import Host
from ..._linux.services import Service

POD = "quorum-kube-runtime-test"
REPORT_SECONDS = 15  # the kubelet polls the runtime every 5 s and updates its node every 10 s (pkg/kubelet, 1.37)


def starts_pod(host: Host, params: Params) -> bool:
    """Return whether the container of a new static pod runs in time."""
    name = f"test-{secrets.token_hex(4)}"  # so that the container of an earlier test does not count
    spec = {
        "containers": [{"name": name, "image": params["image"], "imagePullPolicy": "IfNotPresent"}],
        "hostNetwork": True,
        "terminationGracePeriodSeconds": 1,
    }
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": POD, "namespace": "kube-system"}, "spec": spec}

    def ctr(*args: str) -> list[str]:
        return host.run([params["ctr"], "--namespace=k8s.io", *args], timeout=10).stdout.splitlines()

    def is_running() -> bool:
        ids = ctr("containers", "list", "--quiet", f'labels."io.kubernetes.container.name"=={name}')
        return any(task.startswith(tuple(ids)) and "RUNNING" in task.split() for task in ctr("tasks", "list"))

    host.write(f"{MANIFESTS}/{POD}.yaml", json.dumps(pod), 0o600)
    try:
        return host.poll(is_running, bool, params["timeout"], interval=1)
    finally:
        host.remove(f"{MANIFESTS}/{POD}.yaml")


def not_ready_reason(host: Host) -> str:
    """Return the message of the node's Ready condition; "" if it is true or the API does not respond."""
    user = try_kubectl(host, KUBELET_CONF, "auth", "whoami", "--output=jsonpath={.status.userInfo.username}").stdout
    node = user and try_kubectl(host, KUBELET_CONF, "get", "node", user.rpartition(":")[2], "--output=json").stdout
    conditions = json.loads(node)["status"].get("conditions", []) if node else []
    return "".join(entry["message"] for entry in conditions if entry["type"] == "Ready" and entry["status"] != "True")


def failure(host: Host, params: Params) -> str:
    """Return what does not work, or ""."""
    reported = host.clock.monotonic() + REPORT_SECONDS
    if not starts_pod(host, params):
        return f"a test pod did not start within {duration(params['timeout'])}"
    if not host.glob("/etc/cni/net.d/*"):
        return ""
    host.clock.sleep(max(0, reported - host.clock.monotonic()))
    reason = host.poll(lambda: not_ready_reason(host), lambda reason: not reason, params["timeout"], interval=2)
    return reason and f"the node is not ready: {reason}"


def work(host: Host, params: Params) -> Result:
    if host.check_mode:
        return {}
    if params["timeout"] and (cause := failure(host, params)):
        errors = [line for line in Service(host, "containerd").journal(200) if "level=error" in line]
        message = f"after the change of containerd, {cause}; correct the version or the settings, and repeat the run"
        return {"failed": True, "msg": message, "log": errors[-3:]}
    host.remove(params["marker"])
    return {"changed": True}
