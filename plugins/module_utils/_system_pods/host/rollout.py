# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for the rollout of kube-proxy or CoreDNS, also while a worker is down."""

from __future__ import annotations

import json

from ..._base.host.timeouts import duration
from ..._kubeadm.host.kubectl import kubectl
from ..._linux.host import Host
from ..._nodes.membership import CONTROL_PLANE_ROLE
from .addons import NAMESPACE, get

_RAISED = "quorum.kube/raised-max-unavailable"  # the label of a DaemonSet until it has its limit back
_READY_STATES = '--output=jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}'


def wait_for_rollout(host: Host, name: str, timeout: int) -> None:
    """Wait for a DaemonSet. Its rollout can stop at a node that is down, which must not fail the run."""
    target = f"daemonset/{name}"
    try:
        states = kubectl(host, "get", "nodes", f"--selector=!{CONTROL_PLANE_ROLE}", _READY_STATES).split()
        if "Unknown" in states and _max_unavailable(host, target) == "1":  # Any other value is the user's choice.
            _roll_out_without(host, target, states.count("Unknown"), timeout)
        else:
            kubectl(host, "rollout", "status", NAMESPACE, target, timeout=timeout)
    except OSError as error:
        host.warn(f"{name} is not rolled out: {error.strerror}; see kubectl {NAMESPACE} get pods --output=wide")


def restore_limits(host: Host) -> list[str]:
    """Lower each maxUnavailable that an interrupted run has left raised. Return the objects that change."""
    names = [daemon_set["metadata"]["name"] for daemon_set in get(host, "daemonsets", f"--selector={_RAISED}")]
    if not host.check_mode:
        for name in names:
            _set_max_unavailable(host, f"daemonset/{name}", 1)
    return [f"DaemonSet {name}" for name in names]


def _roll_out_without(host: Host, target: str, silent_workers: int, timeout: int) -> None:
    """Let the other nodes get their new pods, still one at a time. Raise OSError unless they do.

    The pod of a silent kubelet counts against maxUnavailable (pkg/controller/daemon/update.go, 1.34).
    """

    def is_done() -> bool:
        for daemon_set in get(host, target):
            status = daemon_set["status"]
            if status.get("observedGeneration") == daemon_set["metadata"]["generation"]:
                done = min(status.get("updatedNumberScheduled", 0), status.get("numberAvailable", 0))
                return bool(done + silent_workers >= status["desiredNumberScheduled"])
        return False

    _set_max_unavailable(host, target, 1 + silent_workers)
    try:
        if not host.poll(is_done, bool, timeout, interval=2):
            raise OSError(None, f"some nodes have no new and ready pod after {duration(timeout)}")
    finally:
        _set_max_unavailable(host, target, 1)


def _max_unavailable(host: Host, target: str) -> str:
    field = "{.spec.updateStrategy.rollingUpdate.maxUnavailable}"
    return kubectl(host, "get", NAMESPACE, target, f"--output=jsonpath={field}")


def _set_max_unavailable(host: Host, target: str, count: int) -> None:
    patch = {
        "metadata": {"labels": {_RAISED: "true" if count > 1 else None}},
        "spec": {"updateStrategy": {"rollingUpdate": {"maxUnavailable": count}}},
    }
    kubectl(host, "patch", NAMESPACE, target, "--type=merge", f"--patch={json.dumps(patch)}")
