# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After changes by hand, the gate predicts the workload that kubectl and Helm make the real API server store."""

from __future__ import annotations

import json
import random
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.tests.kubernetes import totals
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_addons import FETCH
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import Cluster, workload
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import (
    HOSTNAME,
    ON_N1,
    PREFERRED,
    REQUIRED,
    SPREAD,
    node,
    without_empty,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default

Manifest = dict[str, Any]
TOOLS = ("client-side", "server-side", "helm", "helm with patches")
SMALL, LARGE = {"cpu": "100m", "memory": "64Mi"}, {"cpu": "1", "memory": "1Gi"}
RESOURCES = [{}, {"requests": SMALL}, {"limits": LARGE}, {"limits": {"cpu": "1"}}, {"requests": LARGE, "limits": LARGE}]
POD_FIELDS = {
    "affinity": [{"nodeAffinity": {REQUIRED: ON_N1}}, {"nodeAffinity": PREFERRED}],
    "hostNetwork": [True],
    "initContainers": [[{"name": "init", "image": "init", "resources": {"requests": SMALL}}]],
    "nodeSelector": [{"os": "a"}, {"rack": "1"}, {"os": "a", HOSTNAME: "n1"}],
    "priorityClassName": ["system-cluster-critical", "system-node-critical"],
    "tolerations": [[{"key": key, "operator": "Exists"}] for key in ("a", "b")],
    "topologySpreadConstraints": [[{**SPREAD, "topologyKey": key}] for key in (HOSTNAME, "rack")],
}
STRATEGIES = [{"rollingUpdate": {"maxUnavailable": 0}}, {"rollingUpdate": {"maxSurge": 3}}]
DEFAULT_LIMITS = {"maxSurge": "25%", "maxUnavailable": "25%"}
COMMANDS = (
    "set resources {} --limits=cpu=3,memory=1Gi",
    "set resources {} --containers=web --requests=cpu=200m",
    "set resources {} --containers=web --limits=memory=2Gi --requests=memory=2Gi",
    "set image {} web=other",
    "set serviceaccount {} default",
)


def random_workload(rng: random.Random, kind: str, name: str) -> Manifest:
    pod = {field: rng.choice(values) for field, values in POD_FIELDS.items() if rng.random() < 0.25}
    names = ["web", "side"] if rng.random() < 0.3 else ["web"]
    pod["containers"] = [{"name": each, "image": each} for each in names]
    for container in pod["containers"]:
        if rng.random() < 0.6:
            container["resources"] = rng.choice(RESOURCES)
    spec: Manifest = {"replicas": rng.randint(2, 3)} if kind != "DaemonSet" and rng.random() < 0.6 else {}
    if kind == "Deployment" and rng.random() < 0.3:
        spec["strategy"] = rng.choice(STRATEGIES)
    return workload(kind, name, spec, pod)


def next_workload(rng: random.Random, first: Manifest) -> Manifest:
    """Return the same manifest, or one in which some fields are new, changed or deleted."""
    other = random_workload(rng, first["kind"], first["metadata"]["name"])
    if rng.random() < 0.2:
        return first
    old, new = (each["spec"]["template"]["spec"] for each in (first, other))
    new.update((field, value) for field, value in old.items() if rng.random() < 0.5)
    return other


def random_command(rng: random.Random, kind: str, target: str) -> list[str]:
    field = rng.choice(list(POD_FIELDS))
    pod_patches = [{field: rng.choice(POD_FIELDS[field])}] * 3 + [{"containers": [{"name": "debug", "image": "a"}]}]
    patches: list[Manifest] = [{"template": {"spec": patch}} for patch in pod_patches]
    commands = [*rng.sample(COMMANDS, 3)]
    if kind != "DaemonSet":
        commands.append("scale {} --replicas=5")
    if kind == "Deployment":
        commands.append("rollout pause {}")
        patches.append({"strategy": rng.choice(STRATEGIES)})
    options = [command.format(target).split() for command in commands]
    options += (["patch", target, f"--patch={json.dumps({'spec': patch})}"] for patch in patches)
    return ["kubectl", *rng.choice(options)]


def decisive_fields(spec: Manifest, replicas: int | None) -> Manifest:
    """Return what decides about the class, the nodes and the rollout. The order of a merged list does not."""
    pod = spec["template"]["spec"]
    fields = {name: pod.get(name) for name in (*POD_FIELDS, "serviceAccountName")}
    for name in ("containers", "initContainers"):
        fields[name] = {each["name"]: [each["image"], each.get("resources") or {}] for each in pod.get(name) or ()}
    fields["topologySpreadConstraints"] = {
        each["topologyKey"]: each for each in fields["topologySpreadConstraints"] or ()
    }
    limits = {**DEFAULT_LIMITS, **spec.get("strategy", {}).get("rollingUpdate", {})}
    return without_empty({**fields, "limits": json.dumps(limits), "paused": spec.get("paused"), "replicas": replicas})


class Tools(Cluster):
    def __init__(self, plane: ControlPlane, directory: Path) -> None:
        super().__init__(plane, directory)
        self._helm = Path(subprocess.check_output([FETCH, "helm"], text=True).strip(), "helm")
        self._chart = directory / "chart"
        (self._chart / "templates").mkdir(parents=True)
        (self._chart / "Chart.yaml").write_text("{apiVersion: v2, name: app, version: 1.0.0}")

    def release(self, tool: str, manifest: Manifest, *flags: str) -> subprocess.CompletedProcess[str]:
        if not tool.startswith("helm"):
            return self.apply(manifest, f"--server-side={tool == 'server-side'}", *flags, check=False)
        (self._chart / "templates" / "workload.json").write_text(json.dumps(manifest))
        command = [str(self._helm), "upgrade", "--install", manifest["metadata"]["name"], str(self._chart)]
        return self.run([*command, f"--server-side={str(tool == 'helm').lower()}", *flags], check=False)

    def qos_class(self, stored: Manifest) -> str:
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": stored["spec"]["template"]["spec"]}
        return str(must(self.client.create(pod, dry_run=True))["status"]["qosClass"])


@pytest.fixture(scope="module")
def tools(binaries: Binaries, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Tools]:
    with blank_plane(binaries, scheduler=False) as plane:
        yield Tools(plane, tmp_path_factory.mktemp("tools"))


def difference(tools: Tools, tool: str, seed: int) -> str:
    """Run one case, and return how the prediction differs from the API server's result."""
    rng = random.Random(seed)
    kind = rng.choice(["Deployment", "Deployment", "Deployment", "DaemonSet", "StatefulSet"])
    first = random_workload(rng, kind, f"w{seed}-{TOOLS.index(tool)}")
    # Helm hides its previous manifest. So its patch for a line that was changed by hand and then deleted is unknown.
    second = first if tool == "helm with patches" else next_workload(rng, first)
    tools.release(tool, first).check_returncode()
    commands = [random_command(rng, kind, f"{kind}/{first['metadata']['name']}") for _ in range(rng.randint(1, 4))]
    for command in commands:
        tools.run(command, check=False)  # It may set a request above a limit, or pause twice.
    before = must(tools.client.get(first))
    results = [
        run_default(definition=[second], cluster_objects=[node("n1"), each]) for each in (prune_object(before), before)
    ]

    applied = tools.release(tool, second)

    story = f"seed {seed}, {tool}: {json.dumps(first)}, {commands}, {json.dumps(second)}, {applied.stderr}"
    for result in results:
        errors = {each.rule for each in result.findings} & {"apply-conflict", "invalid"}
        if bool(errors) != bool(applied.returncode):
            return f"{story}: the gate has the errors {errors}"
    if "conflict" in applied.stderr:
        applied = tools.release(tool, second, "--force-conflicts")
    if applied.returncode:
        return "" if all(result.workloads[0].errors for result in results) else f"{story}: {applied.stderr}"
    stored = must(tools.client.get(first))
    real = tools.qos_class(stored), decisive_fields(stored["spec"], stored["spec"].get("replicas"))
    for (report,) in (result.workloads for result in results):
        replicas = None if kind == "DaemonSet" else report.placements[0].template.replicas
        predicted = report.qos.qos_class, decisive_fields(report.template.owner["spec"], replicas)
        if predicted != real:
            return f"{story}:\npredicted {predicted}\nstored    {real}"
    return ""


@pytest.mark.parametrize("tool", TOOLS)
def test_the_predicted_workload_is_the_stored_one(tools: Tools, tool: str, seed: int, count: int) -> None:
    seeds = range(seed, seed + max(count // 20, 3))

    differences = list(filter(None, (difference(tools, tool, each) for each in seeds)))

    totals.count(totals.STORED, len(seeds), len(differences))
    assert not differences, "\n\n".join(differences[:5])
