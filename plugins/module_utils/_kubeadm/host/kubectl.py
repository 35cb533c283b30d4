# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run kubectl on a node."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any, Optional

from ..._base.host.timeouts import scaled_flags
from ..._base.urls import url
from ..._linux.host import CommandResult, Host
from ..paths import API_MANIFEST, KUBERNETES_DIR

WAIT_SECONDS = 120
_ADVERTISED = re.compile(r"kube-apiserver\.advertise-address\.endpoint: \W*([\da-f.:]+)\]?:(\d+)")


def local_api_server(host: Host) -> Optional[tuple[str, int]]:
    """Return the address and port of the host's API server, or None on a worker node."""
    match = _ADVERTISED.search(host.read(API_MANIFEST))
    return (match[1], int(match[2])) if match else None


def run_kubectl(host: Host, kubeconfig: str, args: Sequence[str], **options: Any) -> CommandResult:
    """Run kubectl as the user of a kubeconfig. `options` are those of `Host.run`."""
    flags = [f"--kubeconfig={kubeconfig}", "--cache-dir=/run/quorum-kube-kubectl"]
    return host.run(["kubectl", *flags, *scaled_flags(args)], **options)


def kubectl(host: Host, *args: str, user: str = "admin", stdin: str = "", timeout: float = WAIT_SECONDS) -> str:
    """Return the output of a request to the host's own API server, if it has one. Raise OSError if it fails."""
    if local := local_api_server(host):
        args = (f"--server={url('https', *local)}", *args)
    return run_kubectl(host, f"{KUBERNETES_DIR}/{user}.conf", args, stdin=stdin, timeout=timeout, check=True).stdout


def try_kubectl(host: Host, kubeconfig: str, *args: str, stdin: str = "") -> CommandResult:
    """Return the result of a request to the server in the kubeconfig, after at most 20 seconds."""
    return run_kubectl(host, kubeconfig, ["--request-timeout=10s", *args], stdin=stdin, timeout=20)
