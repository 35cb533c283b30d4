# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what lets a stranger take over a node that works well, and read the settings of its running API server."""

from __future__ import annotations

import os
import stat
from collections.abc import Iterator
from contextlib import suppress

from ..._kubeadm.host.control_plane import component_processes
from ..._kubeadm.host.kubectl import local_api_server
from ..._kubeadm.paths import KUBERNETES_DIR, PKI
from ..._linux.host import Host
from ..._linux.processes import read_process
from ..._net.host.https import HttpClient, tls_context

_KUBELET_PORT = 10250
_SECRET_FILES = (f"{KUBERNETES_DIR}/*.conf", f"{PKI}/*.key", f"{PKI}/etcd/*.key", f"{PKI}/quorum-kube/encryption.yaml")
# A request must get the same answer from each server. None of these values is a secret.
_SHARED_FLAGS = (
    *("anonymous-auth", "api-audiences", "authorization-mode", "service-account-issuer"),
    *("disable-admission-plugins", "enable-admission-plugins"),
    *("feature-gates", "runtime-config", "service-cluster-ip-range", "service-node-port-range"),
)


def readable_secrets(host: Host) -> Iterator[str]:
    """Yield the keys and kubeconfigs that every user of the host can read."""
    for pattern in _SECRET_FILES:
        for path in host.glob(pattern):
            with suppress(OSError):
                if os.stat(host.path(path)).st_mode & stat.S_IROTH:
                    yield path


def is_kubelet_open(port: int = _KUBELET_PORT) -> bool:
    """Return whether the kubelet lists its pods without a login. Then it also runs commands in them."""
    try:
        return HttpClient("localhost", port, tls_context()).probe("/pods", timeout=5)[0] == 200
    except OSError:
        return False


def api_server_flags(host: Host) -> tuple[tuple[str, ...], ...]:
    """Return the name and the values of each flag that all API servers must share; nothing if none runs here."""
    pids = component_processes(host, "kube-apiserver") if local_api_server(host) else set()
    process = read_process(host, min(pids)) if pids else None
    if process is None:
        return ()
    flags = [word[2:].partition("=") for word in process.argv if word.startswith("--")]
    return tuple((name, ",".join(value for flag, _equals, value in flags if flag == name)) for name in _SHARED_FLAGS)
