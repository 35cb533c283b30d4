# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random clusters with workloads and disruption budgets, and their drains on a real control plane.

The real programs make each decision: kubectl selects the pods, the eviction API admits an eviction, the controllers
recreate the pods and update the budgets, and kube-scheduler places or preempts. The test is the kubelet, and it fixes
the order in which they decide: each new pod has a scheduling gate, which the test lifts when it is the pod's turn.
"""

from __future__ import annotations

import random
import re
import subprocess
import time
import uuid
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, TypeVar

from ansible_collections.quorum.kube.tests.kubernetes.client import collection_path, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must

Manifest = dict[str, Any]
Value = TypeVar("Value")

HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
MERGE = "application/merge-patch+json"
CORDON = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}
NODES = [f"n{number}" for number in range(5)]
PRIORITIES = {"low": 0, "high": 100}
READY, UNREADY, STARTING = "ready", "unready", "starting"
TIMEOUT_SECONDS = 120
KINDS = {
    "Deployment": "apps/v1",
    "ReplicaSet": "apps/v1",
    "StatefulSet": "apps/v1",
    "DaemonSet": "apps/v1",
    "PodDisruptionBudget": "policy/v1",
    "Pod": "v1",
}
_NO_DISRUPTED_PODS = {"status": {"disruptedPods": None}}
_GATES = [{"name": "example.com/turn"}]
_WEIGHTS = {"NodeResourcesFit": 1, "NodeResourcesBalancedAllocation": 1, "PodTopologySpread": 2, "InterPodAffinity": 2}
_FIRST_NODE = [
    {"weight": 9 - number, "preference": {"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": [name]}]}}
    for number, name in enumerate(NODES)
]
SCHEDULER_CONFIG = {
    "profiles": [
        {
            "plugins": {
                "score": {
                    "enabled": [
                        {"name": "NodeAffinity", "weight": 1},
                        *({"name": name, "weight": 101 * weight} for name, weight in _WEIGHTS.items()),
                    ]
                }
            },
            "pluginConfig": [
                {
                    "name": "NodeAffinity",
                    "args": {"addedAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": _FIRST_NODE}},
                }
            ],
        }
    ]
}
"""The default scores, but among equally good nodes the first wins instead of a random one."""


class Observed(NamedTuple):
    """The outcome, name and details of each affected pod, the number of evictions, and the node of each pod."""

    affected: set[tuple[str, str, Any]]
    evicted: int
    placement: dict[str, str]


class Slot(NamedTuple):
    """A pod and its replacements."""

    name: str
    workload: str
    kind: str
    priority: int
    health: str


class Cluster:
    """One random cluster in its own namespace. `pause` lets the scheduler's caches catch up after each change."""

    def __init__(self, plane: ControlPlane, seed: int, pause: float) -> None:
        self._plane, self._client, self._pause = plane, plane.client, pause
        rng = self._rng = random.Random(seed)
        self.namespace = f"drain-{uuid.uuid4().hex[:8]}"
        self.nodes = NODES[: rng.randint(3, 5)]
        self.returns = rng.random() < 0.7
        order, size = (
            rng.sample(self.nodes, rng.randint(2, len(self.nodes) - (not self.returns))),
            rng.choice((1, 1, 2)),
        )
        self.batches = [order[start : start + size] for start in range(0, len(order), size)]
        self._slots: dict[str, Slot] = {}  # by the real name of each pod that has a node
        self._queue: dict[Slot, str] = {}  # with the scheduler's message, which is empty if the pod is not created
        self._displaced: set[Slot] = set()
        self._affected: set[tuple[str, str, Any]] = set()
        self._cordoned: set[str] = set()
        self._away: set[str] = set()
        self._taints: dict[str, list[Manifest]] = {}
        self._started = 0

    def create(self) -> None:
        rng = self._rng
        self._create("v1", "Namespace", self.namespace)
        for name in self.nodes:
            labels = {HOSTNAME: name, ZONE: rng.choice("ab"), "disk": rng.choice(("ssd", "hdd"))}
            room = {"cpu": str(rng.randint(2, 4)), "memory": "8Gi", "pods": rng.choice(("5", "110", "110"))}
            self._create("v1", "Node", name, {"labels": labels}, status={"allocatable": room, "capacity": room})
        self._create_single_pods()
        apps = [f"w{number}" for number in range(rng.randint(3, 5))]
        for app in apps:
            self._create_workload(app)
        time.sleep(self._pause)
        self._schedule()
        selectors = [{"app": app} for app in apps if rng.random() < 0.5]
        selectors += rng.choices(([], [{"tier": "a"}], [{}]), (12, 5, 1))[0]
        for number, labels in enumerate(selectors):
            field = rng.choice(("minAvailable", "maxUnavailable"))
            spec = {field: rng.choice((0, 1, 1, 1, 2, "34%", "50%")), "selector": {"matchLabels": labels}}
            spec["unhealthyPodEvictionPolicy"] = rng.choice((None, "IfHealthyBudget", "AlwaysAllow"))
            self._create("policy/v1", "PodDisruptionBudget", f"b{number}", spec=spec)
        self._cordoned = {name for name in self.nodes if rng.random() < 0.05}
        self._taints = {name: [{"key": "new", "effect": "NoSchedule"}] for name in self.nodes if rng.random() < 0.08}
        self._cordon(set())
        self._queue = dict.fromkeys(sorted(self._queue), "")

    def delete(self) -> None:
        for kind, version in KINDS.items():
            path = collection_path({"apiVersion": version, "kind": kind, "metadata": {"namespace": self.namespace}})
            must(self._client.request("DELETE", path))
        must(self._client.request("DELETE", "/api/v1/nodes"))

    def snapshot(self) -> list[Manifest]:
        """Return the objects. The pods have the names of their slots, and no scheduling gate."""
        pods, waiting = self._settle(), list(self._queue)
        for pod in pods:
            slot = self._slots.get(pod["metadata"]["name"]) or next(each for each in waiting if _is_of(pod, each))
            waiting = [each for each in waiting if each != slot]
            pod["metadata"]["name"] = slot.name
            pod["spec"].pop("schedulingGates", None)
        # No snapshot shows how healthy a pod will be that has never had a node. The rehearsal takes it as ready.
        self._queue = {slot._replace(health=READY): "" for slot in self._queue if slot not in waiting}
        kinds = [*list(KINDS)[:-1], "PersistentVolumeClaim"]
        volumes = self._client.list("PersistentVolume", labelSelector=f"owner={self.namespace}")
        return [*self._client.list("Node"), *volumes, *pods, *(each for kind in kinds for each in self._list(kind))]

    def drain(self, nodes: Sequence[str]) -> Observed:
        self._schedule()
        self._affected, self._displaced = set(), set()
        self._cordon(self._away | set(nodes))
        pods = remaining = self._pods_to_evict(nodes)
        count = None
        while count != len(remaining):
            count, remaining = len(remaining), [pod for pod in remaining if not self._evict(pod)]
            self._schedule()
        remaining = [pod for pod in remaining if self._is_running(pod)]
        for pod in remaining:
            budgets = [each for each in self._list("PodDisruptionBudget") if _selects(each, pod)]
            numbers = tuple((each["metadata"]["name"], each["status"]["desiredHealthy"]) for each in budgets)
            self._affected.add(("blocked", self._slots[pod["metadata"]["name"]].name, numbers))
        if self.returns:
            waiting = {slot: message for slot, message in self._queue.items() if slot in self._displaced}
            self._cordon(set())
            self._schedule()
            self._affected |= {("waits", slot.name, text) for slot, text in waiting.items() if slot not in self._queue}
        self._affected |= {("stuck", slot.name, text) for slot, text in self._queue.items() if slot in self._displaced}
        running = (pod for pod in self._settle() if pod["spec"].get("nodeName") and not _has_finished(pod))
        placement = {self._slots[pod["metadata"]["name"]].name: pod["spec"]["nodeName"] for pod in running}
        return Observed(self._affected, sum(not _has_finished(pod) for pod in pods) - len(remaining), placement)

    def _create(self, version: str, kind: str, name: str, metadata: Manifest | None = None, **fields: Any) -> Manifest:
        metadata = {"name": name, "namespace": self.namespace, **(metadata or {})}
        return must(self._client.create({"apiVersion": version, "kind": kind, "metadata": metadata, **fields}))

    def _list(self, kind: str) -> list[Manifest]:
        return self._client.list(kind, KINDS.get(kind, "v1"), self.namespace)

    def _create_single_pods(self) -> None:
        """Create a DaemonSet's pod, a static pod, a finished pod and a bare pod, each in some clusters."""
        rng, labels = self._rng, {"app": "agent"}
        template = {"metadata": {"labels": labels}, "spec": _pod_spec(100)}
        spec = {"selector": {"matchLabels": labels}, "template": template}
        daemon_set = self._create("apps/v1", "DaemonSet", "agent", spec=spec)
        for name, chance in (("agent", 0.6), ("static", 0.4), ("finished", 0.4), ("bare", 0.25)):
            if rng.random() < chance:
                node, priority = rng.choice(self.nodes), "low" if name == "bare" else "high"
                metadata: Manifest = {"labels": {"app": name, "tier": rng.choice("abb")}}
                if name in ("agent", "static"):
                    owner = (
                        daemon_set if name == "agent" else must(self._client.request("GET", f"/api/v1/nodes/{node}"))
                    )
                    reference = {
                        key: {**owner, **owner["metadata"]}[key] for key in ("apiVersion", "kind", "name", "uid")
                    }
                    metadata["ownerReferences"] = [{**reference, "controller": True}]
                    metadata["annotations"] = {"kubernetes.io/config.mirror": "1"} if name == "static" else {}
                spec = {**_pod_spec(300), "nodeName": node, "priorityClassName": priority}
                pod = self._create("v1", "Pod", name, metadata, spec=spec)
                self._start(
                    pod, Slot(name, name, "Pod", PRIORITIES[priority], "finished" if name == "finished" else READY)
                )

    def _create_workload(self, app: str) -> None:
        rng, selector = self._rng, {"matchLabels": {"app": app}}
        kind, replicas = rng.choice(("Deployment", "ReplicaSet", "StatefulSet")), rng.randint(1, 4)
        priority = rng.choice(("low", "low", "high"))
        term = {"topologyKey": rng.choice((HOSTNAME, HOSTNAME, ZONE)), "labelSelector": selector}
        spread = {**term, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
        neighbor = {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": "w0"}}}
        features = (
            {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}},
            {"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [neighbor]}}},
            {"topologySpreadConstraints": [{**spread, "nodeTaintsPolicy": rng.choice(("Honor", "Ignore"))}]},
            {"topologySpreadConstraints": [{**spread, "nodeTaintsPolicy": "Honor"}]},
            {"nodeSelector": {"disk": "ssd"}},
            {"tolerations": [{"operator": "Exists"}] if self.returns else []},
            {"volumes": [{"name": "cache", "emptyDir": {}}]},
        )
        pod = {**_pod_spec(rng.choice((200, 500, 700, 1200))), "priorityClassName": priority}
        pod.update(item for each in features if rng.random() < 0.15 for item in each.items())
        pod["schedulingGates"] = _GATES
        template = {"metadata": {"labels": {"app": app, "tier": rng.choice("abb")}}, "spec": pod}
        spec: Manifest = {"replicas": replicas, "selector": selector, "template": template}
        if kind == "StatefulSet":
            spec.update(serviceName=app, podManagementPolicy=rng.choice(("OrderedReady", "Parallel")))
            if rng.random() < 0.5:
                spec["volumeClaimTemplates"] = [self._create_volume(f"{app}-{each}") for each in range(replicas)][:1]
        self._create("apps/v1", kind, app, spec=spec)
        for number in range(replicas):
            health = rng.choices((READY, UNREADY, STARTING), (17, 2, 1))[0]
            self._queue[Slot(f"{app}-{number}", app, kind, PRIORITIES[priority], health)] = ""

    def _create_volume(self, pod: str) -> Manifest:
        """Create a bound claim with a volume on one node or in one zone, and return its template."""
        name, size = f"{self.namespace}-{pod}", {"storage": "1Gi"}
        key, value = self._rng.choice(((HOSTNAME, self._rng.choice(self.nodes)), (ZONE, "a")))
        terms = [{"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]}]
        volume = {
            "local": {"path": "/mnt"},
            "capacity": size,
            "nodeAffinity": {"required": {"nodeSelectorTerms": terms}},
        }
        modes = {"accessModes": ["ReadWriteOnce"]}
        self._create("v1", "PersistentVolume", name, {"labels": {"owner": self.namespace}}, spec={**volume, **modes})
        claim, bound = {**modes, "resources": {"requests": size}}, {"pv.kubernetes.io/bind-completed": "yes"}
        spec = {**claim, "volumeName": name}
        self._create("v1", "PersistentVolumeClaim", f"data-{pod}", {"annotations": bound}, spec=spec)
        return {"metadata": {"name": "data"}, "spec": claim}

    def _cordon(self, nodes: set[str]) -> None:
        """Also set the taint, as the node lifecycle controller would."""
        self._away = nodes
        for name in self.nodes:
            is_cordoned = name in nodes | self._cordoned
            spec = {"unschedulable": is_cordoned, "taints": self._taints.get(name, []) + [CORDON] * is_cordoned}
            must(self._client.request("PATCH", f"/api/v1/nodes/{name}", {"spec": spec}, MERGE))
        time.sleep(self._pause)

    def _pods_to_evict(self, nodes: Sequence[str]) -> list[Manifest]:
        kubectl, kubeconfig = self._plane.binaries.kube_apiserver.with_name("kubectl"), self._plane.kubeconfig
        flags = ["--ignore-daemonsets", "--delete-emptydir-data", "--force", "--dry-run=client"]
        flags += [f"--kubeconfig={kubeconfig}", f"--cache-dir={kubeconfig.with_name('cache')}"]
        output = subprocess.run([kubectl, "drain", *nodes, *flags], capture_output=True, text=True, check=True).stdout
        names = re.findall(rf"evicting pod {self.namespace}/(\S+)", output)
        pods = (pod for pod in self._list("Pod") if pod["metadata"]["name"] in names)
        return sorted(
            pods, key=lambda pod: (nodes.index(pod["spec"]["nodeName"]), self._slots[pod["metadata"]["name"]])
        )

    def _is_running(self, pod: Manifest) -> bool:
        return bool(self._client.get(pod).body["metadata"].get("uid") == pod["metadata"]["uid"])

    def _evict(self, pod: Manifest) -> bool:
        if not self._is_running(pod):
            return True
        name = pod["metadata"]["name"]
        if name == "bare":
            must(self._client.delete(pod))
        else:
            self._settle()
            eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
            response = self._client.request("POST", f"{object_path(pod)}/eviction", eviction)
            if response.status == 429 or "more than one PodDisruptionBudget" in response.message:
                return False
            must(response)
            # If a StatefulSet reuses the name before the disruption controller notices, the entry stays for 2 minutes.
            for budget in (each for each in self._list("PodDisruptionBudget") if each["status"].get("disruptedPods")):
                must(self._client.request("PATCH", f"{object_path(budget)}/status", _NO_DISRUPTED_PODS, MERGE))
        self._replace(name)
        return True

    def _replace(self, name: str, preemptor: str = "") -> None:
        slot = self._slots.pop(name)
        if name == "bare":
            self._affected.add(("lost", name, preemptor))
        elif name != "finished":
            self._queue[slot] = ""
            self._displaced.add(slot)
            self._affected |= {("preempted", slot.name, preemptor)} if preemptor else set()

    def _schedule(self) -> None:
        started = None
        while started != self._started:
            started = self._started
            for slot in sorted(self._queue, key=lambda each: -each.priority):
                self._try(slot)

    def _try(self, slot: Slot) -> None:
        """Let the scheduler decide. Delete a pod that stays Pending, so that its successor has the gate again."""
        pod = next((each for each in self._settle() if "schedulingGates" in each["spec"] and _is_of(each, slot)), None)
        if pod is None:
            self._queue[slot] = ""
            return
        time.sleep(self._pause / 4)
        must(self._client.request("PATCH", object_path(pod), {"spec": {"schedulingGates": None}}, MERGE))
        pod = _wait(lambda: _if_decided(must(self._client.get(pod))))
        if not pod["spec"].get("nodeName"):
            self._queue[slot] = pod["status"]["conditions"][0]["message"]
            must(self._client.delete(pod))
            if slot.kind == "StatefulSet":  # Its controller may wait for an earlier pod; if not, it can be faster.
                metadata = {key: pod["metadata"][key] for key in ("name", "namespace", "labels", "ownerReferences")}
                spec = {**pod["spec"], "schedulingGates": _GATES}
                response = self._client.create({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
                assert response.accepted or response.status == 409, response.message
            return
        running = {each["metadata"]["name"] for each in self._list("Pod") if each["spec"].get("nodeName")}
        for name in sorted(set(self._slots) - running, key=self._slots.__getitem__):
            self._replace(name, f"{self.namespace}/{slot.name}")
        del self._queue[slot]
        self._start(pod, slot)
        if pod["spec"]["nodeName"] in self._away:
            self._affected |= {("returns", slot.name, "")} if slot in self._displaced else set()

    def _start(self, pod: Manifest, slot: Slot) -> None:
        self._started += 1
        self._slots[pod["metadata"]["name"]] = slot
        status = {
            "phase": {STARTING: "Pending", "finished": "Succeeded"}.get(slot.health, "Running"),
            "conditions": [{"type": "Ready", "status": str(slot.health == READY)}],
            "startTime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(self._started)),
        }
        must(self._client.request("PATCH", f"{object_path(pod)}/status", {"status": status}, MERGE))

    def _settle(self) -> list[Manifest]:
        """Return the pods when the status of each workload and budget describes them."""

        def read() -> list[Manifest] | None:
            objects = [each for kind in ("StatefulSet", "PodDisruptionBudget") for each in self._list(kind)]
            pods = self._list("Pod")
            slots = [*self._slots.values(), *self._queue]
            wanted = sorted(each.workload for each in slots if each.kind in ("Deployment", "ReplicaSet"))
            apps = sorted(pod["metadata"]["labels"]["app"] for pod in pods)
            has_replicas = wanted == [app for app in apps if app in wanted]
            outdated = [each for each in objects if not _is_current(each, pods)]
            # A pod with several budgets makes the controller update only one of them (getPdbForPod).
            for budget in (each for each in outdated if each["kind"] == "PodDisruptionBudget"):
                patch = {"metadata": {"annotations": {"touched": f"{time.monotonic():.0f}"}}}
                must(self._client.request("PATCH", object_path(budget), patch, MERGE))
            return pods if has_replicas and not outdated else None

        return _wait(read)


def _pod_spec(millicores: int) -> Manifest:
    resources = {"requests": {"cpu": f"{millicores}m", "memory": "1Gi"}}
    return {"terminationGracePeriodSeconds": 0, "containers": [{"name": "c", "image": "i", "resources": resources}]}


def _is_of(pod: Manifest, slot: Slot) -> bool:
    metadata = pod["metadata"]
    return bool(
        metadata["name"] == slot.name if slot.kind == "StatefulSet" else metadata["labels"]["app"] == slot.workload
    )


def _has_finished(pod: Manifest) -> bool:
    return bool(pod["status"]["phase"] == "Succeeded")


def _selects(owner: Manifest, pod: Manifest) -> bool:
    return bool(owner["spec"]["selector"].get("matchLabels", {}).items() <= pod["metadata"]["labels"].items())


def _has_condition(item: Manifest, **fields: str) -> bool:
    return any(fields.items() <= each.items() for each in item["status"].get("conditions", []))


def _is_current(owner: Manifest, pods: list[Manifest]) -> bool:
    status, own = owner["status"], [pod for pod in pods if _selects(owner, pod)]
    ready = sum(_has_condition(pod, type="Ready", status="True") for pod in own)
    if owner["kind"] == "StatefulSet":
        return bool(own) and (status["replicas"], status.get("readyReplicas", 0)) == (len(own), ready)
    is_counted = (
        "observedGeneration" in status and not status.get("disruptedPods") and status["currentHealthy"] == ready
    )
    return is_counted or _has_condition(owner, reason="SyncFailed")


def _if_decided(pod: Manifest) -> Manifest | None:
    """A pod with a nominated node waits for its victims to disappear."""
    is_pending = _has_condition(pod, reason="Unschedulable") and not pod["status"].get("nominatedNodeName")
    return pod if is_pending or pod["spec"].get("nodeName") else None


def _wait(read: Callable[[], Value | None]) -> Value:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while (value := read()) is None:
        assert time.monotonic() < deadline, "the control plane does not settle"
        time.sleep(0.01)
    return value
