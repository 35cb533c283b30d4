# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes with GPUs, and the custom resources that run on them."""

from __future__ import annotations

GPU = "nvidia.com/gpu"


def gpu_node(name, gpus=8, healthy=None, cpus=64, taint=""):
    amounts = {"cpu": str(cpus), "memory": "256Gi", "pods": "110", **({GPU: str(gpus)} if gpus else {})}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}},
        "spec": {"taints": [{"key": taint, "effect": "NoSchedule"}] if taint else []},
        "status": {"capacity": amounts, "allocatable": amounts if healthy is None else {**amounts, GPU: str(healthy)}},
    }


def gpu_nodes(count, gpus=8, **more):
    return [gpu_node(f"g{number + 1}", gpus, **more) for number in range(count)]


def template(gpus=4, cpus=1, **spec):
    limits = {"cpu": str(cpus), "memory": "1Gi", **({GPU: str(gpus)} if gpus else {})}
    return {"spec": {"containers": [{"name": "main", "image": "app:1", "resources": {"limits": limits}}], **spec}}


def custom(version, kind, name="train", **spec):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}


def pytorch(workers, gpus=4, name="train", leader=None, **spec):
    leader = {"template": template(gpus if leader is None else leader)}
    specs = {"Master": leader, "Worker": {"replicas": workers, "template": template(gpus)}}
    return custom("kubeflow.org/v1", "PyTorchJob", name, pytorchReplicaSpecs=specs, **spec)


def volcano(replicas, pod=None, **spec):
    tasks = [{"name": "worker", "replicas": replicas, "template": pod or template()}]
    return custom("batch.volcano.sh/v1alpha1", "Job", **{"tasks": tasks, **spec})


def replicated(name, replicas, parallelism, pod=None, **more):
    job = {"parallelism": parallelism, "completions": parallelism, "template": pod or template()}
    return {"name": name, "replicas": replicas, "template": {"spec": job}, **more}


def job_set(*jobs, **spec):
    return custom("jobset.x-k8s.io/v1alpha2", "JobSet", replicatedJobs=list(jobs), **spec)


def leader_set(groups, size, pod=None, **more):
    templates = {"size": size, "workerTemplate": pod or template(), **more}
    return custom("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", replicas=groups, leaderWorkerTemplate=templates)


def ray_spec(**group):
    workers = {"groupName": "gpu", "template": template(), **group}
    return {"headGroupSpec": {"template": template(0)}, "workerGroupSpecs": [workers]}


def running(name, node, owner, gpus=4, labels=None, phase="Running", **spec):
    kind, _slash, owner_name = owner.partition("/")
    reference = {"apiVersion": "example.com/v1", "kind": kind, "name": owner_name, "uid": owner, "controller": True}
    metadata = {"name": name, "namespace": "default", "labels": labels or {}, "ownerReferences": [reference]}
    spec = template(gpus, nodeName=node, **spec)["spec"]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": {"phase": phase}}
