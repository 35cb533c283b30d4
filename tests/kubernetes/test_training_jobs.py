# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create the pods of a PyTorchJob or a JobSet as its operator would, and compare the real scheduler with the gate."""

from __future__ import annotations

import json
import random
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.crowded import (
    HOSTNAME,
    READY,
    Cluster,
    Manifest,
    running_plane,
    wait_for,
)

GPU = "nvidia.com/gpu"
PODS_PER_CLUSTER = 200
"""`--pods` divided by this is the number of clusters for each kind: 50 in `make fidelity`."""


class Job(NamedTuple):
    """A manifest, and the name, owner, labels and spec of each of its pods."""

    manifest: Manifest
    pods: list[tuple[str, tuple[str, str], dict[str, str], Manifest]]


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with running_plane(binaries) as running:
        yield running


def pod_spec(gpus: int, cpus: int = 1, **fields: Any) -> Manifest:
    limits = {"cpu": str(cpus), "memory": "1Gi", **({GPU: str(gpus)} if gpus else {})}
    container = {"name": "pytorch", "image": "i", "resources": {"limits": limits}}
    return {"containers": [container], "tolerations": [{"key": GPU, "operator": "Exists"}], **fields}


def random_specs(rng: random.Random) -> tuple[Manifest, Manifest]:
    """Pods of different sizes use different pools, or the scheduler's random choice among equal nodes would decide."""
    gpus, cpus = rng.choice((1, 2, 4, 4, 8)), rng.choice((1, 1, 12))
    worker = pod_spec(gpus, cpus, **rng.choice(({}, {}, {"nodeSelector": {"pool": "a"}})))
    if rng.random() < 0.5:
        return worker, worker
    return pod_spec(rng.choice((0, 2, 4)), nodeSelector={"pool": "b"}), pod_spec(gpus, cpus, nodeSelector={"pool": "a"})


def pytorch_job(rng: random.Random) -> Job:
    (first, second), workers = random_specs(rng), rng.randint(1, 6)
    specs = {"Master": {"template": {"spec": first}}, "Worker": {"replicas": workers, "template": {"spec": second}}}
    pods = []
    for role, count, spec in (("master", 1, first), ("worker", workers, second)):
        labels = {"training.kubeflow.org/job-name": "train", "training.kubeflow.org/replica-type": role}
        pods += [(f"train-{role}-{index}", ("PyTorchJob", "train"), labels, spec) for index in range(count)]
    return Job({"apiVersion": "kubeflow.org/v1", "kind": "PyTorchJob", "spec": {"pytorchReplicaSpecs": specs}}, pods)


def job_set(rng: random.Random) -> Job:
    jobs, pods = [], []
    for role, most, spec in zip(("driver", "worker"), (1, 3), random_specs(rng), strict=True):
        replicas, parallelism, completions = rng.randint(1, most), rng.randint(1, most), rng.randint(1, 3)
        job = {"parallelism": parallelism, "completions": completions, "template": {"spec": spec}}
        jobs.append({"name": role, "replicas": replicas, "template": {"spec": job}})
        labels = {"jobset.sigs.k8s.io/jobset-name": "train", "jobset.sigs.k8s.io/replicatedjob-name": role}
        for name in (f"train-{role}-{index}" for index in range(replicas)):
            pods += [(f"{name}-{index}", ("Job", name), labels, spec) for index in range(min(parallelism, completions))]
    return Job({"apiVersion": "jobset.x-k8s.io/v1alpha2", "kind": "JobSet", "spec": {"replicatedJobs": jobs}}, pods)


def add_node(cluster: Cluster, name: str, pool: str, gpus: int, healthy: int) -> None:
    room = {"cpu": "32", "memory": "64Gi", "pods": "110", GPU: str(gpus)}
    status = {"capacity": room, "allocatable": {**room, GPU: str(healthy)}, "conditions": READY}
    taints = [{"key": GPU, "effect": "NoSchedule"}]
    cluster.create("v1", "Node", name, {HOSTNAME: name, "pool": pool}, spec={"taints": taints}, status=status)


def fill(cluster: Cluster, rng: random.Random) -> None:
    """Add nodes, some with a failed GPU, and pods that hold GPUs for good."""
    for number in range(rng.randint(2, 5)):
        gpus = rng.choice((4, 8, 8))
        add_node(cluster, f"n{number}", "aba"[number % 3], gpus, gpus - (rng.random() < 0.15))
        if rng.random() < 0.4:
            cluster.create("v1", "Pod", f"serve-{number}", spec=pod_spec(rng.randint(1, 3), nodeName=f"n{number}"))
    wait_for(lambda: "not-ready" not in str([node["spec"] for node in cluster.client.list("Node")]), "ready nodes")


def placed(cluster: Cluster) -> int:
    return sum("nodeName" in pod["spec"] for pod in cluster.settle(0.2) if pod["metadata"]["name"].startswith("train"))


@pytest.mark.parametrize("random_job", [pytorch_job, job_set])
def test_as_many_pods_of_a_job_get_a_node_as_the_gate_predicts(
    plane: ControlPlane, capsys: pytest.CaptureFixture[str], tmp_path: Path, seed: int, count: int, random_job: Any
) -> None:
    def predicted(cluster: Cluster, job: Job) -> int:
        path = tmp_path / "job.json"
        path.write_text(json.dumps({**job.manifest, "metadata": {"name": "train", "namespace": cluster.namespace}}))
        command.run(["-f", str(path), f"--kubeconfig={plane.kubeconfig}", "-o", "json"])
        findings = [each for each in json.loads(capsys.readouterr().out)["findings"] if each["rule"] == "unschedulable"]
        if not findings:
            return len(job.pods)
        numbers = re.match(rf"(\d+) of {len(job.pods)} pods fit, and the job needs all", findings[0]["message"])

        assert numbers
        assert ["error"] == [each["severity"] for each in findings]

        return int(numbers[1])

    rejected, seeds = 0, range(seed, seed + max(3, count // PODS_PER_CLUSTER))
    for own_seed in seeds:
        rng = random.Random(f"{own_seed} {random_job.__name__}")
        with Cluster(plane) as cluster:
            fill(cluster, rng)
            job = random_job(rng)
            before = predicted(cluster, job)
            for name, (kind, owner), labels, spec in job.pods:
                reference = {"apiVersion": "example.com/v1", "kind": kind, "name": owner, "uid": owner}
                metadata = {"name": name, "namespace": cluster.namespace, "labels": labels}
                metadata["ownerReferences"] = [{**reference, "controller": True}]
                must(cluster.client.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}))
            real = placed(cluster)
            rejected += real < len(job.pods)

            assert (real, real) == (before, predicted(cluster, job)), f"seed {own_seed}"

    with capsys.disabled():
        print(f"[{random_job.__name__}: {rejected} of {len(seeds)} jobs do not fit]")
