# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module container_runtime_test: verify a change of containerd on a running node, or roll it back."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import nullcontext
from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._kubeadm.host.kubectl import try_kubectl
from ..._kubeadm.host.pods import starts_pod
from ..._kubeadm.host.rollback import rollback_on_error
from ..._kubeadm.paths import KUBELET_CONF
from ..._linux.host import Host
from ..._linux.kernel_settings import sysctl_path, update_kernel
from ..._linux.services import Service, read_files, restore_files
from ..._verification.host.checks import Effects

REPORT_SECONDS = 15  # the kubelet polls the runtime every 5 s and updates its node every 10 s (pkg/kubelet, 1.37)
_SERVICE = {"name": "containerd", "drop_ins": [], "apply": "restart", "timeout": 60}


def work(host: Host, params: Params) -> Result:
    if host.check_mode:
        return {}
    saved = json.loads(host.read(params["marker"]) or "{}")
    if params["step"] == "before":
        return save_state(host, params, saved)
    if params["timeout"]:
        previous = saved.get("files", {})

        def roll_back() -> None:
            errors = update_kernel(host, [], saved.get("sysctls", {}))[1]
            managed = [{"path": path} for path, text in previous.items() if text is not None]
            if error := restore_files(host, previous, {**_SERVICE, "files": params["files"], "config": managed}):
                raise OSError(None, error, "containerd")
            if errors:
                raise OSError(None, "; ".join(errors), "the kernel")
            host.remove(params["marker"])

        # With the same files, the binaries have changed. The marker then stops the next run at this node again.
        with rollback_on_error(roll_back) if previous != read_files(host, previous) else nullcontext():
            verify(host, params, saved.get("effects", {"passing": [], "pods": []}))
    host.remove(params["marker"])
    return {"changed": True}


def save_state(host: Host, params: Params, saved: Mapping[str, Any]) -> Result:
    """Write the marker. After an interrupted run, the node may be broken, so the earlier state still counts."""
    effects: dict[str, Any] = {"passing": [], "pods": []}
    if params["timeout"]:
        effects = Effects(host, "containerd", node_name(host), params["verify_ignore"]).state
    effects["passing"] = [*effects["passing"], *saved.get("effects", {}).get("passing", ())]
    files = saved.get("files") or read_files(host, params["files"])
    paths = {name: sysctl_path(name) for name in params["sysctls"]}
    sysctls = {name: host.read(path).strip() for name, path in paths.items() if host.exists(path)}
    state = {"files": files, "sysctls": {**sysctls, **saved.get("sysctls", {})}, "effects": effects}
    host.write(params["marker"], json.dumps(state), 0o600)  # It has the proxy's login.
    return {"changed": True}


def verify(host: Host, params: Params, before: Mapping[str, Any]) -> None:
    """Raise InputError unless the node starts pods, is ready, and does all that it did before."""
    name, seconds, reported = node_name(host), params["timeout"], host.clock.monotonic() + REPORT_SECONDS
    effects = Effects(host, "containerd", name, params["verify_ignore"], before)
    if "pod-start" not in effects.passing and not starts_pod(host, seconds, host_network=True):
        raise InputError([_problem(host, f"a test pod did not start within {duration(seconds)}")])
    if host.glob("/etc/cni/net.d/*"):
        host.clock.sleep(max(0, reported - host.clock.monotonic()))
        if reason := host.poll(lambda: not_ready_reason(host, name), lambda reason: not reason, seconds, interval=2):
            raise InputError([_problem(host, f"the node is not ready: {reason}")])
    effects.verify()


def _problem(host: Host, cause: str) -> Problem:
    errors = [line for line in Service(host, "containerd").journal(200) if "level=error" in line]
    found = "; its last error: ".join([f"after the change, {cause}", *errors[-1:]])
    return Problem("containerd", found, "a working node; correct the version or the settings, and repeat the run")


def node_name(host: Host) -> str:
    """Return the name of the Node, or "" if the API does not respond."""
    user = try_kubectl(host, KUBELET_CONF, "auth", "whoami", "--output=jsonpath={.status.userInfo.username}").stdout
    return user.rpartition(":")[2]


def not_ready_reason(host: Host, name: str) -> str:
    """Return the message of the node's Ready condition; "" if it is true or the API does not respond."""
    node = name and try_kubectl(host, KUBELET_CONF, "get", "node", name, "--output=json").stdout
    conditions = json.loads(node)["status"].get("conditions", []) if node else []
    return "".join(entry["message"] for entry in conditions if entry["type"] == "Ready" and entry["status"] != "True")
