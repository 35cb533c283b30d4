# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module control_plane_pods: stop, start or restart the static pods of the control plane."""

from __future__ import annotations

import os
from contextlib import suppress

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._linux.host import Host
from ..._net.listeners import listeners
from ..paths import MANIFESTS
from ..static_pods import parse_flags
from ..stopped import STOPPED_MANIFESTS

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
    flag = dict(parse_flags(manifest)).get("secure-port", "")
    port = int(flag) if flag.isdecimal() else 6443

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
