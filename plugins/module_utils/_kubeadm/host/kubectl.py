# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run kubectl on a node."""

from __future__ import annotations

import json
import re
import tempfile
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import Any, Optional

from ..._base.api_json import parse_response
from ..._base.host.timeouts import scaled_flags
from ..._base.urls import url
from ..._linux.host import CommandResult, Host
from ..config import server_of
from ..paths import API_MANIFEST, KUBERNETES_DIR
from .direct import direct_output

WAIT_SECONDS = 120
_ADVERTISED = re.compile(r"kube-apiserver\.advertise-address\.endpoint: \W*([\da-f.:]+)\]?:(\d+)")
# The APIs that the modules use. For a type of another API, kubectl reads the whole discovery again.
_BUILT_IN_APIS = (
    "v1",
    "admissionregistration.k8s.io/v1",
    "apiregistration.k8s.io/v1",
    "apps/v1",
    "authorization.k8s.io/v1",
    "autoscaling/v2",
    "batch/v1",
    "coordination.k8s.io/v1",
    "networking.k8s.io/v1",
    "policy/v1",
    "rbac.authorization.k8s.io/v1",
    "storage.k8s.io/v1",
)


def local_api_server(host: Host) -> Optional[tuple[str, int]]:
    """Return the address and port of the host's API server, or None on a worker node."""
    match = _ADVERTISED.search(host.read(API_MANIFEST))
    return (match[1], int(match[2])) if match else None


def _hide_aggregated_apis(cache: str, server: str) -> None:
    """Put only built-in groups into kubectl's discovery cache (k8s.io/client-go discovery/cached/disk, 1.34).

    kubectl prefers a category to a type of the same name, and has no flag against that. So a worker that serves an
    aggregated API could declare the category `configmap`, and choose what `kubectl get configmap` returns.
    """
    groups = []
    for api in _BUILT_IN_APIS:
        name, _slash, version = api.rpartition("/")
        entry = {"groupVersion": api, "version": version}
        groups.append({"name": name, "versions": [entry], "preferredVersion": entry})
    directory = Path(cache, "discovery", re.sub(r"[^\w/.]", "_", server.removeprefix("https://")))
    directory.mkdir(parents=True)
    text = json.dumps({"apiVersion": "v1", "kind": "APIGroupList", "groups": groups})
    (directory / "servergroups.json").write_text(text, encoding="utf-8")


def run_kubectl(host: Host, kubeconfig: str, args: Sequence[str], **options: Any) -> CommandResult:
    """Run kubectl as the user of a kubeconfig, unless `direct_output` has the answer. `options` go to `Host.run`."""
    if (output := direct_output(host, kubeconfig, args, options.get("stdin", ""))) is not None:
        return CommandResult(0, output, "")
    chosen = (arg.removeprefix("--server=") for arg in args if arg.startswith("--server="))
    # kubectl can refill its cache, so no two calls share one. /run also works if the disk is full.
    with tempfile.TemporaryDirectory(prefix="quorum-kube-kubectl.", dir=host.path("/run")) as cache:
        _hide_aggregated_apis(cache, next(chosen, "") or server_of(host.read(kubeconfig)))
        flags = [f"--kubeconfig={kubeconfig}", f"--cache-dir={cache}"]
        return host.run(["kubectl", *flags, *scaled_flags(args)], **options)


def kubectl(host: Host, *args: str, user: str = "admin", stdin: str = "", timeout: float = WAIT_SECONDS) -> str:
    """Return the output of a request to the host's own API server, if it has one. Raise OSError if it fails."""
    is_read = args[0] == "get"
    if local := local_api_server(host):
        args = (f"--server={url('https', *local)}", *args)
    run = partial(run_kubectl, host, f"{KUBERNETES_DIR}/{user}.conf", args, stdin=stdin, timeout=timeout, check=True)
    try:
        return run().stdout
    except OSError as error:
        # An election ends the reads that wait (server/etcdserver/v3_server.go, 3.5). kubectl has only a text for that.
        if not is_read or "etcdserver: leader changed" not in str(error):
            raise
    return run().stdout


def get_raw(host: Host, path: str, user: str = "admin", seconds: int = 10) -> Any:
    """Return the object or list at a path of the API. Raise OSError or ValueError."""
    return parse_response(kubectl(host, "get", f"--raw={path}", f"--request-timeout={seconds}s", user=user))


def create_raw(host: Host, path: str, body: dict[str, Any]) -> Any:
    """Post an object to a path of the API, and return the response. Raise OSError or ValueError."""
    arguments = ("create", f"--raw={path}", "--filename=-", "--request-timeout=10s")
    return json.loads(kubectl(host, *arguments, stdin=json.dumps(body)))


def try_kubectl(host: Host, kubeconfig: str, *args: str, stdin: str = "") -> CommandResult:
    """Return the result of a request to the server in the kubeconfig, after at most 20 seconds."""
    return run_kubectl(host, kubeconfig, ["--request-timeout=10s", *args], stdin=stdin, timeout=20)
