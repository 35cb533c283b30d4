# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random clusters that are nearly full, on a real control plane that runs freely.

Unlike in drains.py, nothing fixes the order of events or breaks the scheduler's ties. A thread is the kubelet of all
nodes: it starts and stops pods after random delays.
"""

from __future__ import annotations

import random
import threading
import time
import uuid
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from http.client import HTTPException
from typing import Any, TypeVar

from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import collection_path, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane

Manifest = dict[str, Any]
Value = TypeVar("Value")

HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
MERGE = "application/merge-patch+json"
READY = [{"type": "Ready", "status": "True"}]
TIMEOUT_SECONDS = 60
_KINDS = {
    **dict.fromkeys(("DaemonSet", "Deployment", "ReplicaSet", "StatefulSet"), "apps/v1"),
    "PodDisruptionBudget": "policy/v1",
    "Pod": "v1",
}
_CONTROLLERS = ("daemonset", "deployment", "disruption", "nodelifecycle", "replicaset", "statefulset")


@contextmanager
def running_plane(binaries: Binaries) -> Iterator[ControlPlane]:
    """Start the default scheduler, the controllers and the kubelets. The nodes need no heartbeats."""
    config = {"podInitialBackoffSeconds": 1, "podMaxBackoffSeconds": 1}
    with blank_plane(binaries, scheduler_config=config) as plane:
        patience = ("--node-monitor-grace-period=24h", "--node-startup-grace-period=24h")
        plane.start_controllers(*_CONTROLLERS, flags=patience)
        kind = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass"}
        must(plane.client.create({**kind, "metadata": {"name": "high"}, "value": 100}))
        stop = threading.Event()
        kubelets = threading.Thread(target=_run_kubelets, args=(plane, stop), daemon=True)
        kubelets.start()
        try:
            yield plane
        finally:
            stop.set()
            kubelets.join()


def _run_kubelets(plane: ControlPlane, stop: threading.Event) -> None:
    """A container with the image `broken` never starts."""
    rng, changed = random.Random(), dict[str, Manifest]()
    threading.Thread(target=_watch_pods, args=(plane, stop, changed), daemon=True).start()
    with closing(plane.new_client()) as client:
        while not stop.wait(0.08):
            for uid in list(changed):
                if rng.random() < 0.4:
                    continue
                pod = changed.pop(uid)
                if "deletionTimestamp" in pod["metadata"]:
                    options = {"gracePeriodSeconds": 0, "preconditions": {"uid": uid}}
                    client.request("DELETE", object_path(pod), options)
                elif pod["status"]["phase"] == "Pending" and pod["spec"]["containers"][0]["image"] != "broken":
                    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
                    conditions = [*pod["status"].get("conditions", []), *READY]
                    status = {"phase": "Running", "conditions": conditions, "startTime": now}
                    client.replace({**pod, "status": {**pod["status"], **status}}, "status")


def _watch_pods(plane: ControlPlane, stop: threading.Event, changed: dict[str, Manifest]) -> None:
    """Keep the newest state of each pod on a node. After a conflict, the next event brings the pod back."""
    while not stop.is_set():
        with closing(plane.new_client()) as client, suppress(OSError, HTTPException):
            for event in client.watch("/api/v1/pods", fieldSelector="spec.nodeName!="):
                if event["type"] in ("ADDED", "MODIFIED"):
                    changed[event["object"]["metadata"]["uid"]] = event["object"]


class Cluster:
    """Nodes, and workloads in a namespace of their own. Use it as a context manager."""

    def __init__(self, plane: ControlPlane) -> None:
        self.plane, self.client = plane, plane.client
        self.namespace = f"plan-{uuid.uuid4().hex[:8]}"

    def __enter__(self) -> Cluster:
        self.create("v1", "Namespace", self.namespace)
        return self

    def __exit__(self, *_error: object) -> None:
        for kind, version in _KINDS.items():
            path = collection_path({"apiVersion": version, "kind": kind, "metadata": {"namespace": self.namespace}})
            must(self.client.request("DELETE", path, {"gracePeriodSeconds": 0}))
        wait_for(lambda: not [self.client.delete(pod) for pod in self.pods()], "the deletion of the pods")
        must(self.client.request("DELETE", "/api/v1/nodes"))
        self.client.request("DELETE", "/apis/scheduling.k8s.io/v1/priorityclasses/priority-1000")
        self.client.request("DELETE", "/apis/scheduling.k8s.io/v1/priorityclasses/priority-1100")

    def create(self, version: str, kind: str, name: str, labels: Manifest | None = None, **fields: Any) -> Manifest:
        metadata = {"name": name, "namespace": self.namespace, "labels": labels or {}}
        return must(self.client.create({"apiVersion": version, "kind": kind, "metadata": metadata, **fields}))

    def add_node(self, name: str, cpu: int = 2, spec: Manifest | None = None, **labels: str) -> None:
        room = {"cpu": str(cpu), "memory": "8Gi", "pods": "110"}
        status = {"allocatable": room, "capacity": room, "conditions": READY}
        self.create("v1", "Node", name, {HOSTNAME: name, **labels}, spec=spec or {}, status=status)

    def add_workload(self, app: str, replicas: int, millicores: int, kind: str = "Deployment", **fields: Any) -> None:
        """Create a workload, and wait for its first pod."""
        container = {"name": "c", "image": "i", "resources": {"requests": {"cpu": f"{millicores}m", "memory": "64Mi"}}}
        template = {"metadata": {"labels": {"app": app, "team": app}}, "spec": {"containers": [container], **fields}}
        spec: Manifest = {"replicas": replicas, "selector": {"matchLabels": {"app": app}}, "template": template}
        if kind == "StatefulSet":
            spec.update(serviceName=app, podManagementPolicy="Parallel" if len(app) % 2 else "OrderedReady")
        self.create("apps/v1", kind, app, spec=spec)
        if kind != "DaemonSet":  # That may select no node.
            wait_for(lambda: any(app_of(pod) == app for pod in self.pods()), f"the pods of {app}")

    def set_cordon(self, name: str, is_cordoned: bool) -> None:
        path = f"/api/v1/nodes/{name}"
        must(self.client.request("PATCH", path, {"spec": {"unschedulable": is_cordoned}}, MERGE))
        wait_for(
            lambda: (
                ("unschedulable" in str(self.client.request("GET", path).body["spec"].get("taints"))) == is_cordoned
            ),
            "the taint",
        )

    def pods(self) -> list[Manifest]:
        return self.client.list("Pod", namespace=self.namespace)

    def cordoned(self) -> set[str]:
        return {node["metadata"]["name"] for node in self.client.list("Node") if node["spec"].get("unschedulable")}

    def settle(self, quiet_seconds: float = 0.4) -> list[Manifest]:
        """Return the pods when each is ready or unschedulable, and no pod or budget has changed for a while."""

        def state() -> tuple[list[Manifest], list[Manifest]]:
            return self.pods(), self.client.list("PodDisruptionBudget", "policy/v1", self.namespace)

        def read() -> list[Manifest] | None:
            pods, budgets = state()
            is_counted = all("observedGeneration" in budget["status"] for budget in budgets)
            if not is_counted or not all(map(_is_decided, pods)):
                return None
            time.sleep(quiet_seconds)
            return pods if (pods, budgets) == state() else None

        return wait_for(read, "a stable cluster")

    def fill(self, rng: random.Random) -> None:
        """Add nodes and small workloads, and then one that may fit nowhere."""
        count, capacity = rng.randint(3, 6), 0
        for number in range(count):
            cpu = rng.choice((2, 2, 2, 2, 2, 2, 2, 3))
            taints = [{"key": "gpu", "effect": "NoSchedule"}] if number and rng.random() < 0.08 else []
            labels = {ZONE: "ab"[number % 2], "disk": "ssd" if number < 2 or rng.random() < 0.3 else "hdd"}
            self.add_node(f"n{number}", cpu, {"taints": taints}, **labels)
            capacity += 0 if taints else cpu * 1000
        left, apps = capacity * rng.uniform(0.3, 0.65), list[str]()
        while left > 0:
            app, replicas, size = "w" * (len(apps) + 1), rng.randint(1, 4), rng.choice((300, 500, 500, 700, 900))
            fields = _features(rng, app, apps, 0.1)
            self.add_workload(app, replicas, size, rng.choice(("Deployment", "Deployment", "StatefulSet")), **fields)
            if rng.random() < 0.4:
                budget = {rng.choice(("minAvailable", "maxUnavailable")): rng.choice((0, 1, 1, 1, "50%"))}
                self.create("policy/v1", "PodDisruptionBudget", app, spec={**budget, "selector": _selector(app)})
            apps.append(app)
            left -= replicas * size
        self.settle(0.2)
        if rng.random() < 0.08:
            self.set_cordon(f"n{rng.randrange(count)}", True)
        fields = _features(rng, "new", apps, 0.1)
        fields.update({"nodeSelector": {"disk": "sdd"}} if rng.random() < 0.08 else {})
        kind = rng.choice(("Deployment", "Deployment", "Deployment", "StatefulSet", "DaemonSet"))
        size = rng.choice((800, 1100)) if kind == "DaemonSet" else rng.choice((1300, 1600, 1800, 2000, 2000))
        self.add_workload("new", rng.choice((1, 1, 1, 2, 3)), size, kind, **fields)


def app_of(pod: Manifest) -> str:
    return str(pod["metadata"]["labels"]["app"])


def is_ready(pod: Manifest) -> bool:
    return pod["status"]["phase"] == "Running" and "deletionTimestamp" not in pod["metadata"]


def ready_pods(pods: list[Manifest]) -> Counter[str]:
    return Counter(app_of(pod) for pod in pods if is_ready(pod))


def wait_for(read: Callable[[], Value | None], what: str) -> Value:
    """Return the first true value."""
    deadline, pause = time.monotonic() + TIMEOUT_SECONDS, 0.06
    while not (value := read()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited in vain for {what}")
        time.sleep(pause)
        pause = min(1.5 * pause, 1)
    return value


def _is_decided(pod: Manifest) -> bool:
    reasons = [condition.get("reason") for condition in pod["status"].get("conditions", [])]
    is_pending = "Unschedulable" in reasons and not pod["status"].get("nominatedNodeName")
    return is_ready(pod) or (is_pending and "deletionTimestamp" not in pod["metadata"])


def _selector(app: str, key: str = "app") -> Manifest:
    return {"matchLabels": {key: app}}


def _features(rng: random.Random, app: str, others: list[str], chance: float) -> Manifest:
    def term(selector: Manifest, *keys: str) -> Manifest:
        return {"topologyKey": rng.choice(keys), "labelSelector": selector}

    other = _selector(rng.choice(others or [app]))
    spread = {**term(_selector(app), HOSTNAME, ZONE), "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}
    features: tuple[Manifest, ...] = (
        {"affinity": {"podAntiAffinity": {REQUIRED: [term(_selector(app), HOSTNAME)]}}},
        {"affinity": {"podAntiAffinity": {REQUIRED: [term(other, HOSTNAME, ZONE)]}}},
        {"affinity": {"podAntiAffinity": {REQUIRED: [term(_selector("new", "team"), HOSTNAME)]}}},
        {"affinity": {"podAffinity": {REQUIRED: [term(other, HOSTNAME, ZONE)]}}},
        {"topologySpreadConstraints": [{**spread, "nodeTaintsPolicy": rng.choice(("Honor", "Ignore"))}]},
        {"nodeSelector": {"disk": "ssd"}},
        {"tolerations": [{"operator": "Exists"}]},
        {"volumes": [{"name": "cache", "emptyDir": {}}]},
        {"priorityClassName": "high"},
    )
    return dict(item for feature in features if rng.random() < chance * 0.7 for item in feature.items())
