# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random clusters that have a past.

Many share one control plane: each has its own namespace, and its own nodes, which its pods select by the label `world`.
"""

from __future__ import annotations

import copy
import random
from collections.abc import Sequence
from typing import Any

Manifest = dict[str, Any]
HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
UNREACHABLE = "node.kubernetes.io/unreachable"
PRIORITIES = {"high": 1000, "low": -10}
WORKLOAD_KINDS = ("DaemonSet", "Deployment", "StatefulSet")
KINDS = {  # Each refers only to those before it.
    "Node": "v1",
    "StorageClass": "storage.k8s.io/v1",
    "Job": "batch/v1",
    **dict.fromkeys((*WORKLOAD_KINDS, "ReplicaSet", "ControllerRevision"), "apps/v1"),
    **dict.fromkeys(("PersistentVolumeClaim", "PersistentVolume", "Pod", "ResourceQuota"), "v1"),
    "PodDisruptionBudget": "policy/v1",
}
CPUS = ("250m", "500m", "500m", "1", "1", "1500m", "2", "3")
BUDGETS = (*[{"maxUnavailable": 1}] * 3, {"minAvailable": 1}, {"minAvailable": "50%"})


class World:
    """Four or five nodes with 4 CPUs and some spare ones, a few workloads, what has happened to them, and a release."""

    def __init__(self, seed: int, name: str, spare_nodes: int = 0) -> None:
        self.seed, self.name, self.spare_nodes = seed, name, spare_nodes
        self._random = rng = random.Random(seed)
        self.nodes = [self._node(number) for number in range(rng.randint(4, 5) + spare_nodes)]
        self.workloads: list[Manifest] = []
        for number in range(rng.randint(3, 6)):
            self.workloads.append(self._workload(number, self.workloads))
        self.added_nodes: list[Manifest] = []
        self.node_changes: list[tuple[Manifest, Manifest]] = []  # the node, and a merge patch
        self.scaled = copy.deepcopy(self.workloads)
        for _change in range(rng.randint(1, 2)):
            self._change()
        self.release = [self._edited(each) for each in self.workloads if rng.random() < 0.9]
        if rng.random() < 0.4 or not self.release:
            self.release.insert(rng.randint(0, len(self.release)), self._workload(9, self.workloads))
        share = rng.choice((0, 0.7))
        self.checked = [each for each in self.scaled if rng.random() < share]  # the manifests for --survive
        self.dead_at_release = f"n{rng.randrange(len(self.nodes))}" if rng.random() < 0.25 else ""
        has_claims = any("volumeClaimTemplates" in each["spec"] for each in (*self.workloads, *self.release))
        disks = {node["metadata"]["name"]: rng.randint(1, 3) if has_claims else 0 for node in self.nodes}
        self.volumes = [self._volume(name, number) for name, count in disks.items() for number in range(count)]
        self.jobs = [self._job(number) for number in range(rng.choice((0, 0, 1, 1, 2)))]
        replicated = [each for each in self.scaled if each["kind"] != "DaemonSet"]
        self.budgets = [self._budget(each) for each in replicated if rng.random() < 0.3]
        self.quotas = [self._quota()] if rng.random() < 0.25 else []  # They come after the pods.
        self.unready = {  # which of its running pods
            each["metadata"]["name"]: rng.randrange(each["spec"]["replicas"])
            for each in replicated
            if rng.random() < (0.25 if each["kind"] == "StatefulSet" else 0.08)
        }

    @property
    def storage_class(self) -> Manifest:
        fields = {"provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer"}
        return self._object("StorageClass", "local", **fields)

    def _object(self, kind: str, name: str, labels: Manifest | None = None, **fields: Any) -> Manifest:
        metadata = {"name": name, "namespace": self.name, "labels": {"world": self.name, **(labels or {})}}
        if kind in ("Node", "PersistentVolume", "StorageClass"):
            metadata = {"name": f"{self.name}-{name}", "labels": metadata["labels"]}
        return {"apiVersion": KINDS[kind], "kind": kind, "metadata": metadata, **fields}

    def _node(self, number: int) -> Manifest:
        labels = {HOSTNAME: f"{self.name}-n{number}", ZONE: "abc"[number % 3], "disk": "ssd" if number < 3 else "hdd"}
        amounts = {"cpu": "4", "memory": "16Gi", "pods": "110"}
        return self._object("Node", f"n{number}", labels, status={"allocatable": amounts, "capacity": amounts})

    def _volume(self, name: str, number: int) -> Manifest:
        term = {"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": [name]}]}
        spec = {
            "storageClassName": f"{self.name}-local",
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "local": {"path": f"/disks/{number}"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}},
        }
        return self._object("PersistentVolume", f"{name.rpartition('-')[2]}-{number}", spec=spec)

    def _template(self, app: str, cpus: Sequence[str]) -> Manifest:
        """A pod stays on a dead node for a second instead of five minutes, or forever."""
        rng = self._random
        requests = {"cpu": rng.choice(cpus), "memory": "256Mi"}
        container = {"name": "c", "image": "app:1", "resources": {"requests": requests}}
        container["env"] = [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]
        pod: Manifest = {"containers": [container], "nodeSelector": {"world": self.name}}
        patience = {} if rng.random() < 0.1 else {"tolerationSeconds": 1}
        pod["tolerations"] = [{"key": UNREACHABLE, "operator": "Exists", "effect": "NoExecute", **patience}]
        pod["terminationGracePeriodSeconds"] = 1
        if rng.random() < 0.25:
            pod["nodeSelector"]["disk"] = "ssd"
        if rng.random() < 0.2:
            pod["tolerations"].append({"key": "dedicated", "operator": "Exists"})
        if rng.random() < 0.25:
            pod["priorityClassName"] = rng.choice(list(PRIORITIES))
        return {"metadata": {"labels": {"world": self.name, "app": app}}, "spec": pod}

    def _job(self, number: int) -> Manifest:
        rng = self._random
        template, pods = self._template(f"j{number}", CPUS[:5]), rng.choice((1, 1, 2))
        template["spec"]["restartPolicy"] = "Never"
        spec = {"template": template, "parallelism": pods, "completions": pods}
        spec.update(rng.choice(({"backoffLimit": 0}, {"backoffLimit": 1}, {})))
        if rng.random() < 0.35:
            action = rng.choice(("Ignore", "Ignore", "Count", "FailJob"))
            spec["podFailurePolicy"] = {
                "rules": [{"action": action, "onPodConditions": [{"type": "DisruptionTarget"}]}]
            }
        return self._object("Job", f"j{number}", spec=spec)

    def _budget(self, workload: Manifest) -> Manifest:
        spec = {"selector": workload["spec"]["selector"], **self._random.choice(BUDGETS)}
        return self._object("PodDisruptionBudget", workload["metadata"]["name"], spec=spec)

    def _quota(self) -> Manifest:
        """Allow about as many pods as there are, or some CPUs, or only pods with a limit, which none has."""
        rng = self._random
        pods = sum(each["spec"].get("replicas", len(self.nodes)) for each in self.scaled)
        pods += sum(each["spec"]["parallelism"] for each in self.jobs)
        count, cpus = (
            {"pods": str(max(1, pods + rng.choice((-2, 0, 0, 1, 4))))},
            {"requests.cpu": str(rng.randint(6, 16))},
        )
        hard = rng.choices((count, cpus, {"limits.memory": "64Gi"}), (4, 4, 1))[0]
        return self._object("ResourceQuota", "quota", spec={"hard": {"pods": "100", **hard}})

    def _workload(self, number: int, others: Sequence[Manifest]) -> Manifest:
        rng = self._random
        kind = rng.choices(WORKLOAD_KINDS, (1, 6, 2))[0]
        template = self._template(f"w{number}", CPUS[:3] if kind == "DaemonSet" else CPUS)
        labels, pod = template["metadata"]["labels"], template["spec"]
        spec: Manifest = {"selector": {"matchLabels": labels}, "template": template}
        if kind == "DaemonSet":  # Its controller adds a toleration without an end.
            del pod["tolerations"][0]
        else:
            spec["replicas"] = rng.choice((1, 1, 2, 2, 3, 4))
            pod.update(self._placement_rule(labels["app"], others))
        if kind == "Deployment" and rng.random() < 0.3:
            one_down = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
            spec["strategy"] = rng.choice(({"type": "Recreate"}, one_down))
        if kind == "StatefulSet" and rng.random() < 0.3:
            spec["podManagementPolicy"] = "Parallel"
        if kind == "StatefulSet" and rng.random() < 0.5:
            claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
            claim["storageClassName"] = f"{self.name}-local"
            spec["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
            pod["containers"][0]["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
        return self._object(kind, f"w{number}", spec=spec)

    def _placement_rule(self, app: str, others: Sequence[Manifest]) -> Manifest:
        def term(name: str, key: str = HOSTNAME) -> Manifest:
            return {"topologyKey": key, "labelSelector": {"matchLabels": {"app": name}}}

        rng = self._random
        spread = {**term(app, rng.choice((HOSTNAME, ZONE))), "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
        apart = term(app, rng.choice((HOSTNAME, HOSTNAME, ZONE)))
        rules = [{}, {}, {}, {"affinity": {"podAntiAffinity": {REQUIRED: [apart]}}}]
        rules.append({"topologySpreadConstraints": [spread]})
        if partners := [each["metadata"]["name"] for each in others if each["kind"] != "DaemonSet"]:
            rules.append(
                {"affinity": {rng.choice(("podAffinity", "podAntiAffinity")): {REQUIRED: [term(rng.choice(partners))]}}}
            )
        return rng.choice(rules)

    def _change(self) -> None:
        """Do what operators do."""
        rng = self._random
        node, change = (
            rng.choice(self.nodes),
            rng.choice(("NoSchedule", "NoExecute", "label", "cordon", "node", "scale")),
        )
        if change == "label":
            disk = "hdd" if node["metadata"]["labels"]["disk"] == "ssd" else "ssd"
            self.node_changes.append((node, {"metadata": {"labels": {"disk": disk}}}))
        elif change == "cordon":
            self.node_changes.append((node, {"spec": {"unschedulable": True}}))
        elif change == "node":
            self.added_nodes.append(self._node(len(self.nodes) + len(self.added_nodes)))
        elif change != "scale":
            self.node_changes.append((node, {"spec": {"taints": [{"key": "dedicated", "effect": change}]}}))
        elif "replicas" in (spec := rng.choice(self.scaled)["spec"]):
            spec["replicas"] = max(1, spec["replicas"] + rng.choice((-1, 1, 2)))

    def _edited(self, workload: Manifest) -> Manifest:
        rng, edited = self._random, copy.deepcopy(workload)
        spec, container = edited["spec"], edited["spec"]["template"]["spec"]["containers"][0]
        edit = rng.choices(("", "image", "cpu", "probe", "variable"), (13, 3, 2, 1, 1))[0]
        if edit == "image":
            container["image"] = "app:2"
        elif edit == "cpu":
            container["resources"]["requests"]["cpu"] = rng.choice(CPUS[:5] if "replicas" not in spec else CPUS)
        elif edit == "probe":
            container["readinessProbe"] = {"httpGet": {"path": "/ready", "port": 80}}
        elif edit == "variable":
            container["env"].pop()
        if "replicas" in spec and rng.random() < 0.15:
            spec["replicas"] = max(1, spec["replicas"] + rng.choice((-1, 1, 2)))
        return edited
