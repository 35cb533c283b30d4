# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the clients of the API on a node. They stay ready without it, and work with what they knew last."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial

from ..._kubeadm.host.kubectl import try_kubectl
from ..._kubeadm.host.pods import system_processes
from ..._kubeadm.paths import KUBELET_CONF, KUBERNETES_DIR
from ..._linux.host import Host

_KUBECONFIGS = (KUBELET_CONF, f"{KUBERNETES_DIR}/controller-manager.conf", f"{KUBERNETES_DIR}/scheduler.conf")
# client-go repeats a failed watch after at most 60 s (NewReflectorWithOptions in tools/cache/reflector.go, 1.34).
_RECONNECT_SECONDS = 65
_ESTABLISHED, _LISTEN = "01", "0A"
_DNS_PORTS = (53, 853)


def failed_kubeconfigs(host: Host, is_api_up: Callable[[], bool]) -> Iterator[tuple[str, ...]]:
    """Yield the path and error of each kubeconfig that fails while the API works. A component reads it only once."""
    for path in filter(host.read, _KUBECONFIGS):
        if not host.poll(partial(_login_error, host, path), lambda error: not error, 12, 3):
            continue
        if not is_api_up():
            return
        if error := _login_error(host, path):  # The API server may have returned since the last attempt.
            yield path, error


def _login_error(host: Host, kubeconfig: str) -> str:
    result = try_kubectl(host, kubeconfig, "get", "--raw=/api")
    return result.error.strip().rpartition("\n")[2] if result.rc else ""


def disconnected_pods(host: Host) -> tuple[str, ...]:
    """Return which of kube-proxy and CoreDNS runs without a watch, after the time that it needs to connect again."""

    def disconnected() -> tuple[str, ...]:
        processes = {program: system_processes(host, program) for program in ("coredns", "kube-proxy")}
        return tuple(name for name, pids in processes.items() if pids and not any(is_client(host, pid) for pid in pids))

    return host.poll(disconnected, lambda names: not names, _RECONNECT_SECONDS, interval=2)


def is_client(host: Host, pid: int) -> bool:
    """Return whether a process holds a TCP connection that it has opened, other than for DNS (proc_net(5))."""
    files = set()
    for path in host.glob(f"/proc/{pid}/fd/*"):
        with suppress(OSError):
            files.add(os.readlink(host.path(path)))
    rows = (line.split() for name in ("tcp", "tcp6") for line in host.read(f"/proc/{pid}/net/{name}").splitlines()[1:])
    sockets = [(row[3], int(row[1][-4:], 16), int(row[2][-4:], 16)) for row in rows if f"socket:[{row[9]}]" in files]
    served = {local for state, local, _remote in sockets if state == _LISTEN}
    # If the files of the process are hidden, nothing is known.
    return not files or any(
        state == _ESTABLISHED and local not in served and remote not in _DNS_PORTS for state, local, remote in sockets
    )
