# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`manifest` with `state: present` beside `kubernetes.core.k8s`: the CPU time of a play that applies the same objects.

Each workload is a Deployment, a Service and a ConfigMap. Ours also runs the gate and the dry run. The API server is
real, and its time does not count.
"""

from __future__ import annotations

import json
import os
import resource
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.quorum.kube.tests.kubernetes.binaries import BinariesMissing, find
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must

LIMITS = {60: 0.85, 600: 0.7}
NODES = 20
MODULES = {
    "quorum.kube.manifest": {"state": "present", "wait": False},
    "kubernetes.core.k8s": {"apply": True, "server_side_apply": {"field_manager": "bench"}},
}


def workload(name: str) -> list[dict[str, Any]]:
    amounts = {"cpu": "10m", "memory": "32Mi"}
    container = {"name": "web", "image": "web:1", "ports": [{"containerPort": 80}], "resources": {"limits": amounts}}
    container["envFrom"] = [{"configMapRef": {"name": name}}]
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    deployment = {"replicas": 2, "selector": {"matchLabels": {"app": name}}, "template": template}
    service = {"selector": {"app": name}, "ports": [{"port": 80}]}
    return [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"MODE": "production"}},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": service},
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": deployment},
    ]


def cpu_seconds(directory: Path, task: dict[str, Any]) -> float:
    (directory / "play.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": [task]}]))
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    done = subprocess.run(
        ["ansible-playbook", "play.yml"], cwd=directory, input="", capture_output=True, text=True, check=False
    )
    if done.returncode:
        raise SystemExit(done.stdout[-2000:] + done.stderr[-2000:])
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def measure(plane: ControlPlane, directory: Path, count: int) -> dict[str, list[float]]:
    """Return, for a first and a second run, the seconds of each of the `MODULES`."""
    manifests = directory / "release.yml"
    manifests.write_text(yaml.safe_dump_all(each for number in range(count) for each in workload(f"app-{number}")))
    seconds: dict[str, list[float]] = {"first run": [], "second run": []}
    for number, (module, options) in enumerate(MODULES.items()):
        namespace = f"bench-{count}-{number}"
        must(plane.client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}))
        common = {"src": str(manifests), "namespace": namespace, "kubeconfig": str(plane.write_kubeconfig())}
        for found in seconds.values():
            found.append(cpu_seconds(directory, {module: {**common, **options}}))
    return seconds


def main() -> int:
    try:
        binaries = find(os.environ.get("QUORUM_KUBE_VERSION", ""))
    except BinariesMissing as reason:
        print(f"skipped: the Kubernetes binaries are missing: {reason}")
        return 0
    good = True
    plane = ControlPlane(binaries, scheduler=False, service_subnet="10.0.0.0/16")
    with plane, tempfile.TemporaryDirectory() as directory:
        status = {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "110"}}
        for name in (f"node-{number}" for number in range(NODES)):
            metadata = {"name": name, "labels": {"kubernetes.io/hostname": name}}
            must(plane.client.create({"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": status}))
        for count, limit in LIMITS.items():
            for name, (ours, theirs) in measure(plane, Path(directory), count).items():
                fits = ours <= limit * theirs
                good = good and fits
                ratio = f"{ours:.1f} s and {theirs:.1f} s of CPU, ratio {ours / theirs:.2f} of {limit}"
                print(f"{count:>3} workloads, {name:<10}: {ratio}: {'ok' if fits else 'TOO MUCH'}", flush=True)
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
