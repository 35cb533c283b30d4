# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the settings of the running API server."""

from __future__ import annotations

from typing import Optional

from ..._kubeadm.host.control_plane import component_processes
from ..._kubeadm.host.kubectl import local_api_server
from ..._linux.host import Host
from ..._linux.processes import Process, read_process

# A request must get the same answer from each server. None of these values is a secret.
_SHARED_FLAGS = (
    *("anonymous-auth", "api-audiences", "authorization-mode", "service-account-issuer"),
    *("disable-admission-plugins", "enable-admission-plugins"),
    *("feature-gates", "runtime-config", "service-cluster-ip-range", "service-node-port-range"),
)


def component_process(host: Host, name: str) -> Optional[Process]:
    """Return the process of a component of the control plane, or None if none runs here."""
    pids = component_processes(host, name) if local_api_server(host) else set()
    return read_process(host, min(pids)) if pids else None


def api_server_flags(host: Host) -> tuple[tuple[str, ...], ...]:
    """Return the name and the values of each flag that all API servers must share; nothing if none runs here."""
    process = component_process(host, "kube-apiserver")
    if process is None:
        return ()
    flags = [word[2:].partition("=") for word in process.argv if word.startswith("--")]
    return tuple((name, ",".join(value for flag, _equals, value in flags if flag == name)) for name in _SHARED_FLAGS)
