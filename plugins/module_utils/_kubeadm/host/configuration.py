# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pass configuration documents to kubeadm, which validates them or generates manifests from them."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.errors import Problem
from ..._linux.host import Host
from ..config import Config, for_kubeadm
from ..static_pods import COMPONENTS
from .kubectl import WAIT_SECONDS, local_api_server

# Without these documents, kubeadm validates nothing. Without their fields, it looks for a route and a runtime.
_ANY_NODE: Mapping[str, Any] = {
    "kind": "InitConfiguration",
    "localAPIEndpoint": {"advertiseAddress": "192.0.2.1"},
    "nodeRegistration": {"name": "any", "criSocket": "unix:///any"},
}


def config_flag(host: Host, config: Config) -> str:
    """Write the documents to a temporary file, and return the flag that passes it to kubeadm."""
    path = os.path.join(host.tmpdir(), "kubeadm.yaml")
    host.write(path, "\n---\n".join(map(json.dumps, for_kubeadm(config))), 0o600)
    return f"--config={host.path(path)}"


def node_configuration(host: Host, node_name: str) -> dict[str, Any]:
    """Return the InitConfiguration from which kubeadm generates the manifests of this control plane node."""
    endpoint = dict(zip(("advertiseAddress", "bindPort"), local_api_server(host) or ()))
    return {"kind": "InitConfiguration", "localAPIEndpoint": endpoint, "nodeRegistration": {"name": node_name}}


def generate_manifests(
    host: Host, node_name: str, cluster: Mapping[str, Any], binary: str = "kubeadm"
) -> dict[str, str]:
    """Return the manifests that kubeadm would write on this control plane node, by component."""
    flag = config_flag(host, [node_configuration(host, node_name), cluster])
    directory = dry_run(host, [binary, "init", "phase", "control-plane", "all", "--dry-run", flag])
    return {name: host.read(f"{directory}/{name}.yaml") for name in COMPONENTS}


def dry_run(host: Host, argv: Sequence[str]) -> str:
    """Run a phase of `kubeadm init --dry-run`, and return the directory with its files.

    Before 1.32, kubeadm creates a new one below the directory that it gets (cmd/kubeadm/app/cmd/init.go, 1.31).
    """
    pattern = os.path.join(host.tmpdir(), "tmp", "kubeadm-init-dryrun*")
    earlier = set(host.glob(pattern))
    host.run(argv, env={"KUBEADM_INIT_DRYRUN_DIR": host.path(host.tmpdir())}, timeout=WAIT_SECONDS, check=True)
    return next(iter(set(host.glob(pattern)) - earlier), host.tmpdir())


def document_problems(host: Host, place: str, document: Mapping[str, Any]) -> list[Problem]:
    """Return why kubeadm rejects the configuration of a cluster, a kubelet or kube-proxy.

    They all only warn about an unknown field, as does `kubeadm init`. Raise OSError if kubeadm does not run.
    """
    version = host.run(["kubeadm", "version", "--output=short"], check=True).stdout.strip()  # or it asks the internet
    cluster = [] if document["kind"] == "ClusterConfiguration" else [{"kind": "ClusterConfiguration"}]
    config: Config = [_ANY_NODE, *({**each, "kubernetesVersion": version} for each in cluster), document]
    error = host.run(["kubeadm", "config", "validate", config_flag(host, config)], timeout=WAIT_SECONDS).error
    lines = [line for line in error.splitlines() if not line.startswith(("To see the stack", "W0", "W1", "I0", "I1"))]
    found = " ".join(lines).removeprefix("error: ").rpartition('"}: ')[2].removeprefix("strict decoding error: ")
    return [Problem(place, found, f"a {document['kind']} that kubeadm {version} accepts")] if error else []
