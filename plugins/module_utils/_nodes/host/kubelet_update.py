# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubelet_update: change the kubelet of a running node, and wait until it is healthy."""

from __future__ import annotations

import json
import os
import shutil
from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._kubeadm.allocatable import reservation_problems
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.kubeadm import remove_pod_network
from ..._kubeadm.host.kubectl import kubectl, local_api_server
from ..._kubeadm.paths import MANIFESTS
from ..._linux.config_files import write_config_files
from ..._linux.host import Host
from ..._linux.host_facts import memory_bytes
from ..._linux.services import Service, fingerprint_files
from ..._linux.unit_state import required_verbs
from ..membership import control_plane_node

CONTROLLER_MANAGER = "kube-controller-manager"
SETTLE_SECONDS = 10  # a kubelet rejects some settings only after its first heartbeat


def work(host: Host, params: Params) -> Result:
    kubelet, files = Service(host, "kubelet"), params["files"]
    outdated = [file["path"] for file in params["config"] if host.read(file["path"]) != file["content"]]
    deleted = is_deleted(host, params["node_name"])
    if not (outdated or deleted) and fingerprint_files(host, files) == kubelet.loaded_fingerprint():
        return {"current": is_current(host, kubelet, params)} if host.check_mode else {}
    has_api = deleted or check_reservations(host, kubelet, params)
    if host.check_mode:
        return {"changed": True, "pending": "rolling" if has_api else "immediate"}
    has_manifest = f"{MANIFESTS}/{CONTROLLER_MANAGER}.yaml" in outdated
    replaced = control_plane.component_processes(host, CONTROLLER_MANAGER) if has_manifest else set()
    kubelet.save_fingerprint("")
    diff = write_config_files(host, params["config"])["diff"]
    if deleted:
        prepare_registration(host, params)
    restart(host, kubelet, params["node_name"], has_api)
    if replaced:
        control_plane.wait_for_component(host, CONTROLLER_MANAGER, replaced)
    kubelet.save_fingerprint(fingerprint_files(host, files), files)
    return {"changed": True, "diff": diff}


def is_deleted(host: Host, name: str) -> bool:
    """Return whether the API responds and has no such Node."""
    try:
        kubectl(host, "get", f"--raw=/api/v1/nodes/{name}", "--request-timeout=2s", user="kubelet")
    except OSError as error:
        return f'nodes "{name}" not found' in str(error.strerror)
    return False


def prepare_registration(host: Host, params: Params) -> None:
    """Remove what belongs to the old pod subnet. Kubernetes deletes the pods of a deleted Node too, but later."""
    name = params["node_name"]
    host.warn(f"the Node {name} was deleted, and registers again without the labels and taints that were set by hand")
    pods = ("pods", "--all-namespaces", f"--field-selector=spec.nodeName={name}")
    kubectl(host, "delete", *pods, "--ignore-not-found", "--wait=false", user="kubelet")
    if error := remove_pod_network(host, params["pod_network"]):
        raise OSError(error)
    if local_api_server(host):  # A kubelet may not set the label, and pods must not precede the taint.
        node = control_plane_node(name, capacity(host), schedulable=params["schedulable"])
        kubectl(host, "create", "--filename=-", stdin=json.dumps(node))


def capacity(host: Host) -> dict[str, int]:
    """Return about the capacity that the kubelet reports with its first status."""
    return {
        "cpu": os.cpu_count() or 1,
        "memory": memory_bytes(host.read("/proc/meminfo")),
        "ephemeral-storage": shutil.disk_usage(host.path("/")).total,
        "pods": 110,  # the kubelet's default
    }


def is_current(host: Host, kubelet: Service, params: Params) -> bool:
    """Return whether the unit is enabled and running, and its files have their modes. Requires check mode."""
    verbs = required_verbs(kubelet.show(), "", "", "restart")
    return not verbs and not write_config_files(host, params["config"])["changed"]


def check_reservations(host: Host, kubelet: Service, params: Params) -> bool:
    """Raise InputError unless the pods fit. Return whether the API responds: it may need a stopped kubelet first."""
    name = params["node_name"]

    def get(path: str) -> Any:
        return json.loads(kubectl(host, "get", f"--raw={path}", "--request-timeout=20s", user="kubelet"))

    try:
        node, pods = get(f"/api/v1/nodes/{name}"), get(f"/api/v1/pods?fieldSelector=spec.nodeName={name}")
    except OSError as error:
        if not kubelet.show().healthy:
            return False
        expected = "its pods from the API, to check that they still fit; to skip that, stop the kubelet first"
        raise InputError([Problem(f"kubelet on {name}", str(error.strerror), expected)]) from error
    memory = memory_bytes(host.read("/proc/meminfo"))
    problems = list(reservation_problems(node, pods["items"], params["configuration"], memory))
    if problems and not params["force"]:
        raise InputError(problems)
    for problem in problems:
        host.warn(f"{problem.place}: {problem.found}")
    return True


def restart(host: Host, kubelet: Service, name: str, has_api: bool) -> None:
    """Raise InputError unless the new process keeps running and, with an API, renews its lease."""
    kubelet.systemctl(["reset-failed"])
    error = kubelet.systemctl(["daemon-reload", "enable", "restart"])
    pid, restarted = kubelet.show().pid, host.clock.time()

    def require_running() -> None:
        unit = kubelet.show()
        if error or not unit.healthy or unit.pid != pid:
            found = error or f"it has exited: {' '.join(kubelet.journal(5))}"
            expected = "a running kubelet; later nodes are unchanged: check its configuration and repeat the run"
            raise InputError([Problem(f"kubelet on {name}", found, expected)])

    host.clock.sleep(SETTLE_SECONDS)
    require_running()
    if has_api:
        control_plane.wait_for_heartbeat(host, name, restarted, "a heartbeat")
        require_running()
