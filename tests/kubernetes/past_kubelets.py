# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kubelets of the worlds in pasts.py. They start and stop pods whenever the control plane has come to rest.

On a dead node, nothing starts or stops. Once it is out of service, its pods end as the pod garbage collector ends them.
"""

from __future__ import annotations

import itertools
import queue
import threading
import time
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import closing, suppress
from http.client import HTTPException

from ansible_collections.quorum.kube.tests.kubernetes.client import Client, collection_path, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.crowded import wait_for
from ansible_collections.quorum.kube.tests.kubernetes.pasts import KINDS, UNREACHABLE, WORKLOAD_KINDS, Manifest

State = dict[str, list[Manifest]]  # the objects of a world, by kind
MERGE = "application/merge-patch+json"
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"
UNREADY = {
    "status": {"conditions": [{"type": "Ready", "status": "False", "lastTransitionTime": "2001-01-01T00:00:00Z"}]}
}
STEP_SECONDS, TIMEOUT_SECONDS = 0.25, 600
MAX_DELETIONS = 25
_POD_OWNERS = ("DaemonSet", "Job", "ReplicaSet", "StatefulSet")
_CANARY = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "canary"},
    "spec": {
        "containers": [{"name": "c", "image": "i"}],
        "nodeSelector": {"world": "none"},
        "priorityClassName": "low",
    },
}


class Kubelets:
    """Watches the objects of all worlds until `close`, because lists would cost most of the time."""

    def __init__(self, plane: ControlPlane) -> None:
        self._api, self._is_closed = plane.client, False
        self._start_times = itertools.count(10**9)  # Of equal pods, the scheduler preempts the one that started last.
        self._deleted: dict[str, set[str]] = defaultdict(set)  # the UIDs of pods, by that of their controller
        self._usage: dict[str, Manifest] = {}  # by the UID of the quota
        self._events: queue.SimpleQueue[Manifest] = queue.SimpleQueue()
        self._objects: dict[str, dict[str, Manifest]] = defaultdict(dict)  # by world and UID
        for kind in KINDS:
            threading.Thread(target=self._watch, args=(plane.new_client(), kind), daemon=True).start()

    def close(self) -> None:
        self._is_closed = True

    def settle(self, rest: float) -> dict[str, State]:
        """Return the worlds when the control plane has seen every pod, and nothing has happened for `rest` seconds."""
        started = last_change = time.monotonic()
        unexamined, busy = set(self._objects), set[str]()
        while time.monotonic() - started < TIMEOUT_SECONDS:
            time.sleep(STEP_SECONDS)
            if changed := set(self._changed_worlds()):
                last_change = time.monotonic()
            busy -= {name for name in unexamined - changed if self._is_at_rest(_by_kind(self._objects[name].values()))}
            unexamined, busy = changed, busy | changed
            if not busy and time.monotonic() - last_change >= rest:
                self._wait_for_scheduler()
                if (states := read(self._api)) == self._states():
                    return states
        raise AssertionError(f"{sorted(busy)} have not settled within {TIMEOUT_SECONDS} s")

    def _states(self) -> dict[str, State]:
        return {name: _by_kind(objects.values()) for name, objects in self._objects.items() if objects}

    def _watch(self, api: Client, kind: str) -> None:
        path = collection_path({"apiVersion": KINDS[kind], "kind": kind}).replace("/namespaces/default", "")
        version = ""
        while not self._is_closed:
            with closing(api), suppress(OSError, HTTPException):
                for event in api.watch(path, labelSelector="world", resourceVersion=version):
                    self._events.put(event)
                    version = event["object"]["metadata"].get("resourceVersion", "")

    def _changed_worlds(self) -> Iterator[str]:
        while not self._events.empty():
            event = self._events.get()
            assert event["type"] != "ERROR", event
            metadata = event["object"]["metadata"]
            objects = self._objects[metadata["labels"]["world"]]
            objects[metadata["uid"]] = event["object"]
            if event["type"] == "DELETED":
                del objects[metadata["uid"]]
            yield metadata["labels"]["world"]

    def _wait_for_scheduler(self) -> None:
        """On a busy machine, silence proves nothing. The scheduler gets to a new pod of the lowest priority last."""
        must(self._api.create(_CANARY))
        wait_for(lambda: self._api.get(_CANARY).body["status"].get("conditions"), "the scheduler")
        must(self._api.delete(_CANARY))

    def _is_at_rest(self, state: State) -> bool:
        return _has_caught_up(state) and not self._run(state) and _has_counted(state) and not self._hurry(state)

    def _run(self, state: State) -> bool:
        """Start and stop pods. Return whether there were any."""
        dead, has_acted = dead_nodes(state), False
        for pod in (each for each in state["Pod"] if node_of(each) and node_of(each) not in dead):
            if "deletionTimestamp" in pod["metadata"]:
                controller = pod["metadata"]["ownerReferences"][0]["uid"]
                if len(self._deleted[controller]) == MAX_DELETIONS:  # That ends an endless preemption.
                    continue
                if pod["metadata"]["deletionGracePeriodSeconds"]:  # Otherwise only the finalizer of a Job is left.
                    self._deleted[controller].add(pod["metadata"]["uid"])
                    self._stop(pod)
            elif pod["status"]["phase"] == "Pending":
                self._start(pod)
            else:
                continue
            has_acted = True
        return has_acted

    def _start(self, pod: Manifest) -> None:
        """The pods of Jobs have been unready for years, which spares the 10 s that a Job waits after a failure."""
        start = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(next(self._start_times)))
        ready = {"conditions": [{"type": "Ready", "status": "True"}]}
        status = {"phase": "Running", "startTime": start, **(UNREADY["status"] if owner_kind(pod) == "Job" else ready)}
        self._update(pod, status)

    def _stop(self, pod: Manifest) -> None:
        if owner_kind(pod) == "Job":
            self._update(pod, {"phase": "Failed"})
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": pod["metadata"]["uid"]}}
        self._api.request("DELETE", object_path(pod), options)

    def _update(self, pod: Manifest, status: Manifest) -> None:
        patch = {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status}
        self._api.request("PATCH", f"{object_path(pod)}/status", patch, "application/strategic-merge-patch+json")

    def _hurry(self, state: State) -> bool:
        """Cut short two waits of minutes. Return whether there were any.

        A controller backs off after a quota has rejected its pod. A budget remembers an eviction if a StatefulSet
        reuses the name of the pod at once.
        """
        patches = []
        for quota in state["ResourceQuota"]:
            uid, used = quota["metadata"]["uid"], quota["status"]["used"]
            if self._usage.setdefault(uid, used) != used:
                self._usage[uid] = used
                touch = {"metadata": {"annotations": {"touched": str(time.monotonic())}}}
                patches += [(object_path(each), touch) for kind in _POD_OWNERS for each in state[kind]]
        for budget in state["PodDisruptionBudget"]:
            if budget["status"].get("disruptedPods"):
                patches.append((f"{object_path(budget)}/status", {"status": {"disruptedPods": None}}))
        for path, patch in patches:
            self._api.request("PATCH", path, patch, MERGE)
        return bool(patches)


def _has_caught_up(state: State) -> bool:
    """Return whether the scheduler and the controllers of workloads have seen the latest changes."""
    for each in (each for kind in (*WORKLOAD_KINDS, "ReplicaSet", "PodDisruptionBudget") for each in state[kind]):
        if each["status"].get("observedGeneration") != each["metadata"]["generation"]:
            return False
    for owner in (*state["ReplicaSet"], *state["StatefulSet"]):
        pods = [pod for pod in _pods_of(owner, state) if owner["kind"] == "StatefulSet" or is_active(pod)]
        if (owner["status"]["replicas"], owner["status"].get("readyReplicas", 0)) != (
            len(pods),
            sum(map(is_ready, pods)),
        ):
            return False
    return all(node_of(pod) or pod["status"].get("conditions") for pod in state["Pod"])


def _has_counted(state: State) -> bool:
    """Return whether the slow controllers have done their part: those of taints, Jobs, volumes, budgets, quotas."""
    active = list(filter(is_active, state["Pod"]))
    for node in state["Node"]:
        keys = {taint["key"] for taint in node["spec"].get("taints", []) if taint["effect"] == "NoExecute"}
        for pod in (each for each in active if each["spec"].get("nodeName") == node["metadata"]["name"]):
            if keys - {each["key"] for each in pod["spec"]["tolerations"] if "tolerationSeconds" not in each}:
                return False
    for job in (each for each in state["Job"] if not has_ended(each)):
        status, pods = job["status"], _pods_of(job, state)
        running = sum(map(is_active, pods))
        if (status.get("active", 0), status.get("terminating")) != (running, len(pods) - running):
            return False
        if len(pods) < job["spec"]["parallelism"] and not state["ResourceQuota"]:
            return False
    claimed = sum("claimRef" in each["spec"] for each in state["PersistentVolume"])
    if claimed != sum(each["status"]["phase"] == "Bound" for each in state["PersistentVolumeClaim"]):
        return False
    for budget in state["PodDisruptionBudget"]:
        healthy = sum(is_ready(pod) for pod in active if app_of(pod) == budget["metadata"]["name"])
        if budget["status"]["currentHealthy"] != healthy:
            return False
    return all(quota["status"].get("used", {}).get("pods") == str(len(active)) for quota in state["ResourceQuota"])


def _pods_of(owner: Manifest, state: State) -> list[Manifest]:
    return [pod for pod in state["Pod"] if pod["metadata"]["ownerReferences"][0]["uid"] == owner["metadata"]["uid"]]


def read(api: Client) -> dict[str, State]:
    """Return the objects of each world."""
    objects = defaultdict(list)
    for kind, version in KINDS.items():
        for each in api.list(kind, version, labelSelector="world"):
            objects[each["metadata"]["labels"]["world"]].append(each)
    return {name: _by_kind(own) for name, own in objects.items()}


def _by_kind(objects: Iterable[Manifest]) -> State:
    ordered = sorted(objects, key=lambda each: each["metadata"]["name"])
    return {kind: [each for each in ordered if each["kind"] == kind] for kind in KINDS}


def dead_nodes(state: State) -> set[str]:
    """Return the short names of the nodes that do not respond, and still hold their pods."""
    taints = {short_name(node["metadata"]["name"]): node["spec"].get("taints", []) for node in state["Node"]}
    keys = {name: {taint["key"] for taint in own} for name, own in taints.items()}
    return {name for name, own in keys.items() if UNREACHABLE in own and OUT_OF_SERVICE not in own}


def is_endless(state: State) -> bool:
    """Return whether the kubelets have stopped a pod from preempting the successors of its victims again and again."""
    dead = dead_nodes(state)
    return any("deletionTimestamp" in pod["metadata"] and node_of(pod) not in dead for pod in state["Pod"])


def short_name(node: str) -> str:
    """Return the name of a node without that of its world."""
    return node.rpartition("-")[2]


def node_of(pod: Manifest) -> str:
    return short_name(pod["spec"].get("nodeName", ""))


def app_of(pod: Manifest) -> str:
    return str(pod["metadata"]["labels"]["app"])


def owner_kind(pod: Manifest) -> str:
    return str(pod["metadata"]["ownerReferences"][0]["kind"])


def is_active(pod: Manifest) -> bool:
    return "deletionTimestamp" not in pod["metadata"] and pod["status"]["phase"] != "Failed"


def is_ready(pod: Manifest) -> bool:
    return _has_condition(pod, "Ready")


def has_ended(job: Manifest) -> bool:
    return _has_condition(job, "FailureTarget")


def _has_condition(item: Manifest, name: str) -> bool:
    conditions = item.get("status", {}).get("conditions") or []
    return any((each["type"], each["status"]) == (name, "True") for each in conditions)
