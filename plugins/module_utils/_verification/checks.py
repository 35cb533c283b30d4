# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that show whether a cluster still does its job after a change. See docs/checks.md."""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum
from typing import Any

CHECKS_BY_COMPONENT = {
    "containerd": ("duplicates", "restarts", "pod-start", "resolver", "dns", "endpoint"),
    "kube-apiserver": ("token", "permissions", "apis", "new-pod", "new-service", "workload", "logs"),
    "kube-controller-manager": ("controllers", "new-service", "workload"),
    "kube-proxy": ("new-service", "node-port"),
    "kube-scheduler": ("workload",),
    "kubelet": ("duplicates", "restarts", "pressure", "pod-start", "resolver", "dns", "logs"),
}
"""What a restart with new settings can break. Those that the next two lists lack count only around a restart."""
CHECKS_OF_A_NODE = ("endpoint", "token", "duplicates", "pod-start", "resolver", "dns", "proxy")
CHECKS_OF_THE_CONTROL_PLANE = ("permissions", "apis", "new-pod", "new-service", "workload")
CHECKS = tuple(sorted({*CHECKS_OF_A_NODE, *(name for names in CHECKS_BY_COMPONENT.values() for name in names)}))
CHECKS_OF_STATUS = ("token", "proxy", "resolver", "controllers")
API_CHECKS_OF_STATUS = ("apis", "new-pod", "logs")
"""What status runs on each node, and next to a working API server. It has the other reading checks in more detail."""
PRESSURES = ("DiskPressure", "MemoryPressure", "PIDPressure")
STATUS_GROUPS = ("addons", "endpoint", "etcd", "hosts", "kubernetes", "next-start", "resilience", "security", "volumes")
"""The files of the checks of `status`. `kube_verify_ignore` takes these names, and those of CHECKS."""


class Down(Enum):
    """What can be known to be down before a change, as a node sees it."""

    API_SERVER = "api-server"  # On a worker node, the API endpoint.
    NODE = "node"
    WRITES = "writes"


CANNOT_PASS = {
    Down.API_SERVER: ("apis", "logs", "new-pod", "new-service", "node-port", "permissions", "workload"),
    Down.NODE: ("new-service", "pod-start", "workload"),
    Down.WRITES: ("new-service", "workload"),
}
"""The checks that count as failed at once. The static pod of `pod-start` needs no API, and `new-pod` is a dry run."""
MAY_PASS = {
    Down.API_SERVER: ("dns", "endpoint", "proxy", "restarts", "token"),
    Down.NODE: ("dns", "endpoint", "proxy", "token"),
    Down.WRITES: (),
}
"""The checks that get one attempt. If they pass, they guard the change; if not, no wait would help."""

_ADVICE = {
    "etcd_restore": "the data is restored; correct the cause, or restore another snapshot",
    "maintenance": "correct the cause before you repeat the run, for example with the previous kernel or package",
    "remove_node": "correct the cause; quorum.kube.site joins a removed host again",
    "restore": "the data is restored; correct the cause, and run quorum.kube.site",
    "upgrade": "Kubernetes has no downgrade, so correct the cause before you repeat the run; see docs/upgrade.md",
}


def advice(playbook: str) -> str:
    """Return what to do if a run of this playbook has made the cluster worse."""
    return _ADVICE.get(playbook, "return to the previous values in the inventory, and repeat the run")


def pressures(node: Mapping[str, Any]) -> list[str]:
    """Return the conditions of a Node under which its kubelet evicts pods."""
    conditions = node["status"].get("conditions", ())
    return sorted(entry["type"] for entry in conditions if entry["type"] in PRESSURES and entry["status"] == "True")
