# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let kubeadm and the components themselves validate new settings, before any of them changes."""

from __future__ import annotations

import json
import os
import secrets
from collections.abc import Iterator, Sequence

from ..._base.errors import Problem
from ..._kubeadm.config import deep_merge, kubeconfig
from ..._kubeadm.host import configuration
from ..._linux.host import Host
from ..._security.security import configured_flags
from ..files import SCHEDULER, authentication_problems, profile_problems
from ..manifests import changed_spec
from ..request import CLUSTER_VARIABLE, PROXY_VARIABLE, SECTIONS, fixed_problems
from .running import second_manifest_problems
from .state import Comparison

_PATH_TESTS = {"Directory": os.path.isdir, "File": os.path.isfile}


def document_problems(comparison: Comparison) -> list[Problem]:
    """Return the fields that kubeadm rejects, or else those that cannot change or would break the cluster."""
    host, cluster, proxy = comparison.host, comparison.cluster_changes, comparison.proxy_changes
    problems = configuration.document_problems(host, CLUSTER_VARIABLE, comparison.cluster) if cluster else []
    problems += configuration.document_problems(host, PROXY_VARIABLE, comparison.proxy) if proxy else []
    if problems:
        return problems
    flags = configured_flags(comparison.cluster)
    return [*fixed_problems(cluster, proxy), *authentication_problems(comparison.request.authentication_config, flags)]


def pod_problems(comparison: Comparison, component: str, cri_socket: str) -> Iterator[Problem]:
    """Yield a second manifest of a static pod, its missing host paths, and the flag that its binary rejects."""
    host, update, files = comparison.host, comparison.pod_update(component), comparison.request.files(component)
    yield from second_manifest_problems(host, component, comparison.node_name)
    if not update.changes:
        return
    place = f"{CLUSTER_VARIABLE}: {SECTIONS[component]}"
    spec = changed_spec(*update)
    for volume in (volume.get("hostPath", {}) for volume in spec["volumes"]):
        test = _PATH_TESTS.get(volume.get("type"))
        if test and volume["path"] not in files and not test(host.path(volume["path"])):
            found = f"{comparison.node_name} lacks {volume['path']}"
            yield Problem(f"{place}.extraVolumes", found, f"a {volume['type'].lower()} on each control plane node")
    container = spec["containers"][0]
    # A component parses all flags before it prints its version.
    if error := _error_in_image(host, cri_socket, container["image"], [*container["command"], "--version"]):
        yield Problem(f"{place}.extraArgs", error, f"flags that {component} accepts")


def scheduler_problems(comparison: Comparison, cri_socket: str) -> list[Problem]:
    """Return why kube-scheduler cannot build its profiles from a new configuration file."""
    host, name = comparison.host, "kube-scheduler"
    if not (comparison.outdated_files(name) and (update := comparison.pod_update(name)).pod):
        return []
    container, directory = changed_spec(*update)["containers"][0], f"{host.tmpdir()}/scheduler"
    host.write(f"{directory}/kubeconfig", json.dumps(kubeconfig("none", "https://127.0.0.1:1", "none", "", "", "")))
    offline = {"clientConnection": {"kubeconfig": host.path(f"{directory}/kubeconfig")}}
    host.write(f"{directory}/config", SCHEDULER.text(deep_merge(comparison.request.scheduler_config, offline)))
    gates = [word for word in container["command"] if word.startswith("--feature-gates=")]
    flags = [f"--config={host.path(directory)}/config", "--secure-port=0", "--write-config-to=/dev/null"]
    error = _error_in_image(host, cri_socket, container["image"], [name, *gates, *flags], directory)
    if error:
        return [Problem(SCHEDULER.variable, error, f"a configuration that {name} accepts")]
    return list(profile_problems(comparison.request.scheduler_config))


def _error_in_image(host: Host, cri_socket: str, image: str, command: Sequence[str], *mounted: str) -> str:
    """Return the error of a command in a container without network. If that cannot start, the rollback remains."""
    ctr = [host.which("ctr", prefer=["/usr/local/bin"]) or "ctr", f"--address={cri_socket.removeprefix('unix://')}"]
    mounts = [f"--mount=type=bind,src={path},dst={path},options=rbind:ro" for path in mounted]
    run = [
        "--namespace=k8s.io",
        "run",
        "--rm",
        "--read-only",
        *mounts,
        image,
        f"quorum-kube-check-{secrets.token_hex(4)}",
    ]
    result = host.run([*ctr, *run, *command], timeout=60)
    errors = [line for line in result.stderr.splitlines() if line.startswith("Error: ") or '"command failed"' in line]
    if result.rc and not errors:
        host.warn(f"{command[0]} cannot validate its new settings beforehand: {result.error[-200:]}")
    last = errors[-1] if result.rc and errors else ""
    quoted = last.partition('"command failed" err="')[2]
    return quoted.removesuffix('"').replace('\\"', '"') or last.removeprefix("Error: ")
