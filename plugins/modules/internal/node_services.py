#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: node_services
short_description: "Internal: stop a host from serving clients, or wait until it serves them again"
description:
  - V(stopped) releases the VIP, stops the kubelet and shuts the control plane down gracefully. etcd keeps running,
    because an API server without its etcd member would accept requests and let them hang. A reboot undoes all of it.
  - V(started) starts the enabled services of the cluster. On a node, it waits for the control plane, a new heartbeat
    and working Services, because the Node can still be Ready from before a reboot.
options:
  state: {type: str, choices: [started, stopped], required: true, description: Desired state.}
  node_name: {type: str, description: Name of the Node. Required on a node with O(state=started).}
  service_subnet: {type: str, default: "", description: Subnet of the Services. Empty skips their test.}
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
- name: Move the clients to other hosts
  quorum.kube.internal.node_services:
    state: stopped
"""

RETURN = r"""
services: {type: list, elements: str, returned: success, description: What was stopped or started., sample: [kubelet]}
"""

from collections.abc import Iterable

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._kubeadm.host import control_plane
from ...module_utils._linux.host import Host
from ...module_utils._linux.services import Service
from ...module_utils._module import Params, Result, run
from ...module_utils._status.host.health import components
from ...module_utils._status.host.resilience import service_error

ARGUMENT_SPEC = {
    "state": {"type": "str", "choices": ["started", "stopped"], "required": True},
    "node_name": {"type": "str"},
    "service_subnet": {"type": "str", "default": ""},
}
COMPONENTS = ("kube-scheduler", "kube-controller-manager", "kube-apiserver")
UNITS = ("etcd", "haproxy", "keepalived", "containerd", "kubelet")


def work(host: Host, params: Params) -> Result:
    names = stop(host) if params["state"] == "stopped" else start(host, params["node_name"], params["service_subnet"])
    return {"changed": bool(names), "services": names}


def stop(host: Host) -> list[str]:
    def running() -> list[str]:
        names = COMPONENTS if control_plane.local_api_server(host) else ()
        return [name for name in names if control_plane.component_processes(host, name)]

    units = [name for name in ("keepalived", "kubelet") if Service(host, name).show().active != "inactive"]
    systemctl(host, "stop", units)
    processes = running()
    if not host.check_mode:
        for name in processes:
            control_plane.terminate_component(host, name)
        control_plane.wait_for(host, "running processes", "none", lambda: ", ".join(running()))
    return units + processes


def start(host: Host, node_name: str, service_subnet: str) -> list[str]:
    began = host.clock.time()
    units = [name for name in UNITS if (unit := Service(host, name).show()).enabled and unit.active != "active"]
    systemctl(host, "start", units)

    def error() -> str:
        errors = [f"{name}: {text}" for name, text in components(host) if text]
        return "; ".join(errors) or service_error(host, service_subnet)

    if host.exists("/etc/kubernetes/kubelet.conf") and not host.check_mode:
        control_plane.wait_for_heartbeat(host, node_name, began, "a heartbeat")
        control_plane.wait_for(host, node_name, "a healthy node that reaches the Service kubernetes", error)
    return units


def systemctl(host: Host, verb: str, units: Iterable[str]) -> None:
    for name in () if host.check_mode else units:
        if error := host.run(["systemctl", verb, name], timeout=control_plane.WAIT_SECONDS).error:
            raise InputError([Problem(name, error, f"it to {verb}; see journalctl -u {name}, and repeat the run")])


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
