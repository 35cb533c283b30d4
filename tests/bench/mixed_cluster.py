# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster with 30 running pods to a node, and a release for it. The seed selects the rules of each workload.

The release has 1.2 workloads for each node. Two thirds of them change the image of a workload that runs.
"""

from __future__ import annotations

import json
import random
import zlib
from collections import Counter
from pathlib import Path
from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object, snapshot_header
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.api_reader import KINDS
from ansible_collections.quorum.kube.tests.bench import large_cluster

Manifest = dict[str, Any]

PODS_OF_A_NODE = 30
WORKLOADS_OF_A_NAMESPACE = 20
HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
RULES = ("none", "none", "apart", "near", "pool", "spread", "tainted")
TAINT = {"key": "dedicated", "value": "batch", "effect": "NoSchedule"}


class MixedCluster:
    """The `objects` of the cluster, and the manifests of the `release`. One pod is Pending, and needs a whole node."""

    def __init__(self, size: int, seed: int, cpus: int = 32) -> None:
        self._random = random.Random(seed)
        self.nodes = [_node(number, cpus) for number in range(size)]
        self.objects = list(self.nodes)
        self._load = Counter(dict.fromkeys(range(size), 0))
        running = []
        while self._load.total() < PODS_OF_A_NODE * size:
            rule = self._random.choice(RULES)
            running.append(self._workload("app", len(running), rule))
            self._start(running[-1], rule)
        namespaces = sorted({each["metadata"]["namespace"] for each in running})
        self.objects += [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": each}} for each in namespaces]
        whole_node = deployment("pending", 1, {}, "30")
        self.objects += [whole_node, {**_pod(whole_node, 0, ""), "status": {"phase": "Pending"}}]
        count = round(1.2 * size)
        updates = self._random.sample(running, count * 2 // 3)
        self.release = [json.loads(json.dumps(each).replace(":1.0", ":1.1")) for each in updates]
        self.release += [self._workload("new", each, self._random.choice(RULES)) for each in range(count // 3)]

    def write_snapshot(self, path: Path) -> None:
        lines = [*map(prune_object, self.objects), snapshot_header([kind for _version, kind in KINDS], "")]
        path.write_text("".join(json.dumps(each, separators=(",", ":")) + "\n" for each in lines), encoding="utf-8")

    def _workload(self, prefix: str, number: int, rule: str) -> Manifest:
        name, team = f"{prefix}-{number}", number // WORKLOADS_OF_A_NAMESPACE
        replicas = min(self._random.choice((2, 2, 3, 3, 5, 10, 20)), len(self.nodes) // 2 if rule == "apart" else 20)
        rules = _rules(name, partner=f"app-{team * WORKLOADS_OF_A_NAMESPACE}")[rule]
        return deployment(name, replicas, rules, f"{self._random.choice((50, 100, 250, 500))}m", f"team-{team}")

    def _start(self, workload: Manifest, rule: str) -> None:
        """Put the pods on the emptiest nodes that their rule allows."""
        allowed = [each for each in self._load if _allows(rule, self.nodes[each])]
        taken: list[int] = []
        for replica in range(workload["spec"]["replicas"]):
            candidates = allowed
            if rule == "apart":
                candidates = [each for each in allowed if each not in taken]
            elif rule == "spread":
                candidates = [each for each in allowed if each % large_cluster.ZONES == replica % large_cluster.ZONES]
            taken.append(min(candidates, key=self._load.__getitem__))
            self._load[taken[-1]] += 1
            self.objects.append(_pod(workload, replica, f"node-{taken[-1]}"))
        budget = {"maxUnavailable": 1, "selector": workload["spec"]["selector"]}
        self.objects += [
            workload,
            {
                "apiVersion": "policy/v1",
                "kind": "PodDisruptionBudget",
                "metadata": workload["metadata"],
                "spec": budget,
            },
        ]


def deployment(name: str, replicas: int, rules: Manifest, cpu: str, namespace: str = "team-0") -> Manifest:
    resources = {"requests": {"cpu": cpu, "memory": "256Mi"}, "limits": {"memory": "256Mi"}}
    container = {"name": "main", "image": f"registry.example/{name}:1.0", "resources": resources}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container], **rules}}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template},
    }


def _rules(name: str, partner: str) -> dict[str, Manifest]:
    own = {"labelSelector": {"matchLabels": {"app": name}}}
    near = {"weight": 50, "podAffinityTerm": {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": partner}}}}
    pool = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]}]}
    required = "requiredDuringSchedulingIgnoredDuringExecution"
    spread = {"maxSkew": 2, "topologyKey": ZONE, "whenUnsatisfiable": "DoNotSchedule", **own}
    return {
        "none": {},
        "apart": {"affinity": {"podAntiAffinity": {required: [{"topologyKey": HOSTNAME, **own}]}}},
        "near": {"affinity": {"podAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [near]}}},
        "pool": {"affinity": {"nodeAffinity": {required: pool}}},
        "spread": {"topologySpreadConstraints": [spread]},
        "tainted": {"tolerations": [TAINT]},
    }


def _node(number: int, cpus: int) -> Manifest:
    node = large_cluster.node(number)
    node["metadata"]["labels"]["disk"] = ("ssd", "hdd")[number % 2]
    node["spec"]["taints"] = [TAINT] if number % 10 == 9 else []
    node["status"]["allocatable"]["cpu"] = str(cpus)
    return node


def _allows(rule: str, node: Manifest) -> bool:
    if node["spec"]["taints"]:
        return rule == "tainted"
    return rule != "pool" or node["metadata"]["labels"]["disk"] == "ssd"


def _pod(workload: Manifest, replica: int, node: str) -> Manifest:
    name, template = workload["metadata"]["name"], workload["spec"]["template"]
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"{name}-5d8f", "controller": True}
    labels = {**template["metadata"]["labels"], "pod-template-hash": "5d8f"}
    metadata = {**workload["metadata"], "name": f"{name}-5d8f-{replica}", "labels": labels, "ownerReferences": [owner]}
    minutes, seconds = divmod(zlib.crc32(name.encode()) % 3600, 60)  # The pods of a workload start together.
    started = f"2026-01-01T00:{minutes:02}:{seconds:02}Z"
    status = {"phase": "Running", "startTime": started, "conditions": [{"type": "Ready", "status": "True"}]}
    spec = {**template["spec"], "nodeName": node}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": status}
