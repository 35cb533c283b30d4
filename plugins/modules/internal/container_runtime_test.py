#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: container_runtime_test
short_description: "Internal: test whether a node starts pods"
description:
  - Starts a static pod and removes it again, because a node stays ready even if containerd cannot start containers.
  - Then waits until the node is ready, unless it has no pod network yet or the API does not respond.
options:
  image: {type: str, required: true, description: Image of the pod.}
  ctr: {type: path, default: /usr/local/bin/ctr, description: Path of ctr.}
  marker: {type: path, required: true, description: File to remove on success.}
  timeout: {type: int, default: 120, description: Seconds to wait for each of the two steps. V(0) skips the test.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Verify that the node starts pods
  quorum.kube.internal.container_runtime_test:
    image: registry.k8s.io/pause:3.10.2
    marker: /var/lib/example/unverified
"""

RETURN = r"""
log: {type: list, elements: str, returned: failure, description: Last errors in the journal of containerd.}
"""

import json
import secrets

from ...module_utils._base.host.timeouts import duration
from ...module_utils._linux.host import Host
from ...module_utils._linux.services import Service
from ...module_utils._module import Params, Result, run
from ...module_utils._status.host.health import MANIFESTS, kubectl

ARGUMENT_SPEC = {
    "image": {"type": "str", "required": True},
    "ctr": {"type": "path", "default": "/usr/local/bin/ctr"},
    "marker": {"type": "path", "required": True},
    "timeout": {"type": "int", "default": 120},
}
POD = "quorum-kube-runtime-test"
KUBELET_CONF = "/etc/kubernetes/kubelet.conf"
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
    user = kubectl(host, KUBELET_CONF, "auth", "whoami", "--output=jsonpath={.status.userInfo.username}").stdout
    node = user and kubectl(host, KUBELET_CONF, "get", "node", user.rpartition(":")[2], "--output=json").stdout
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


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
