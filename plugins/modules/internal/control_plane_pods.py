#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: control_plane_pods
short_description: "Internal: stop, start or restart the static pods of the control plane"
description:
  - Moves the manifests of the API server, the controller manager and the scheduler to
    C(/etc/kubernetes/quorum.kube.stopped) or back, and waits for the API server's port. Does nothing without manifests.
  - V(restarted) restores the manifests even if the API server does not stop or the connection breaks.
options:
  state: {type: str, choices: [restarted, started, stopped], required: true, description: Desired state of the pods.}
  timeout: {type: int, default: 300, description: Seconds to wait until the port closes or opens.}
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
- name: Restart the control plane
  quorum.kube.internal.control_plane_pods:
    state: restarted
"""

RETURN = r"""
manifests: {type: list, elements: str, returned: success, description: Names of the files that were moved.}
"""

import os
import re
import signal
from contextlib import suppress

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._base.host.timeouts import duration
from ...module_utils._kubeadm.stopped import STOPPED_MANIFESTS
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._net.listeners import listeners

ARGUMENT_SPEC = {
    "state": {"type": "str", "choices": ["restarted", "started", "stopped"], "required": True},
    "timeout": {"type": "int", "default": 300},
}
MANIFESTS = "/etc/kubernetes/manifests"
API_SERVER = "kube-apiserver.yaml"
NAMES = (API_SERVER, "kube-controller-manager.yaml", "kube-scheduler.yaml")


def move(host: Host, source: str, target: str) -> list[str]:
    """Move the manifests and return their names. The kubelet stops a static pod when its manifest disappears."""
    names = [name for name in NAMES if host.exists(f"{source}/{name}")]
    if not host.check_mode:
        for name in names:
            os.makedirs(host.path(target), mode=0o700, exist_ok=True)
            os.replace(host.path(f"{source}/{name}"), host.path(f"{target}/{name}"))
        with suppress(OSError):  # missing, or in use
            os.rmdir(host.path(STOPPED_MANIFESTS))
    return names


def wait_for_port(host: Host, directory: str, desired: str, timeout: int) -> None:
    """Wait until the port of the API server in `directory` is "open" or "closed". Raise InputError at the timeout."""
    manifest = host.read(f"{directory}/{API_SERVER}")
    if host.check_mode or not manifest:
        return
    flags = re.findall(r"--secure-port=(\d+)", manifest)
    port = int(flags[-1]) if flags else 6443

    def read_state() -> str:
        ports = {entry.port for table in ("tcp", "tcp6") for entry in listeners("tcp", host.read(f"/proc/net/{table}"))}
        return "open" if port in ports else "closed"

    if (state := host.poll(read_state, lambda state: state == desired, timeout, interval=0.5)) != desired:
        found = f"port {port} is {state} after {duration(timeout)}"
        raise InputError([Problem("kube-apiserver", found, f"{desired}; see journalctl -u kubelet")])


def work(host: Host, params: Params) -> Result:
    state, timeout = params["state"], params["timeout"]
    moved = []
    try:
        if state != "started":
            moved += move(host, MANIFESTS, STOPPED_MANIFESTS)
            wait_for_port(host, STOPPED_MANIFESTS, "closed", timeout)
    finally:
        if state != "stopped":
            moved += move(host, STOPPED_MANIFESTS, MANIFESTS)
    wait_for_port(host, MANIFESTS, "open", timeout)
    return {"changed": bool(moved), "manifests": sorted(set(moved))}


def main() -> None:
    signal.signal(signal.SIGHUP, signal.SIG_IGN)  # sent if an SSH connection with a terminal breaks
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
