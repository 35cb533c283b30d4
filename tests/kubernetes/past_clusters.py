# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The worlds of pasts.py on the real controllers and scheduler: their past, copies of them, losses and drains."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import count
from typing import NamedTuple

from ansible_collections.quorum.kube.tests.kubernetes.client import collection_path, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.past_kubelets import (
    MERGE,
    OUT_OF_SERVICE,
    UNREADY,
    Kubelets,
    State,
    app_of,
    has_ended,
    is_active,
    node_of,
    owner_kind,
    read,
)
from ansible_collections.quorum.kube.tests.kubernetes.pasts import KINDS, UNREACHABLE, WORKLOAD_KINDS, Manifest, World

MANAGER = "release"
AT_ONCE = 40
CONTROLLERS = (
    *("daemonset", "deployment", "disruption", "job", "persistentvolume-binder", "replicaset", "resourcequota"),
    *("statefulset", "taint-eviction-controller"),
)
_UID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_NAMES = (f"c{number}x" for number in count())


class Past(NamedTuple):
    """A world, and its objects at one moment."""

    world: World
    state: State

    def node(self, short_name: str) -> Manifest:
        (node,) = (each for each in self.state["Node"] if each["metadata"]["name"].endswith(f"-{short_name}"))
        return node

    def pods_on(self, short_name: str) -> list[Manifest]:
        return [pod for pod in self.state["Pod"] if node_of(pod) == short_name]


class Clusters:
    """Runs some worlds at once. `live` and `copies` delete the earlier ones."""

    def __init__(self, plane: ControlPlane) -> None:
        self.plane, self._api = plane, plane.client
        self._kubelets = Kubelets(plane)

    def close(self) -> None:
        self._kubelets.close()

    def live(self, seeds: Sequence[int], spare_nodes: int) -> list[Past]:
        """Start the workloads of new worlds, a few at a time, and then let their past happen."""
        worlds = [World(seed, next(_NAMES), spare_nodes) for seed in seeds]
        self._reset(worlds)
        self._create(each for world in worlds for each in (*world.nodes, world.storage_class, *world.volumes))
        self._start()
        for part in (slice(2), slice(2, 4), slice(4, None)):
            self.apply(each for world in worlds for each in world.workloads[part])
            self._kubelets.settle(rest=0)
        self._create(each for world in worlds for each in (*world.jobs, *world.budgets))
        self._kubelets.settle(rest=0)
        for world in worlds:
            self._create(world.added_nodes)
            for node, patch in world.node_changes:
                self._patch(node, patch)
            self.apply(new for old, new in zip(world.workloads, world.scaled, strict=True) if new != old)
        for world, state in self.settled(worlds):
            self._create(world.quotas)
            for app, number in world.unready.items():
                running = [pod for pod in state["Pod"] if app_of(pod) == app and node_of(pod)]
                for pod in running[number : number + 1]:
                    self._patch(pod, UNREADY, "/status")
        return self.settled(worlds, rest=0)

    def copies(self, originals: Sequence[Past]) -> Iterator[list[Past]]:
        """Yield running copies in the same order, some at a time."""
        for start in range(0, len(originals), AT_ONCE):
            batch = originals[start : start + AT_ONCE]
            worlds = [World(each.world.seed, next(_NAMES), each.world.spare_nodes) for each in batch]
            self._reset(worlds)
            for original, world in zip(batch, worlds, strict=True):
                self._copy(original, world)
            self._start()
            yield self.settled(worlds, rest=0)

    def settled(self, worlds: Sequence[World], rest: float = 2) -> list[Past]:
        states = self._kubelets.settle(rest)
        return [Past(world, states[world.name]) for world in worlds]

    def apply(self, manifests: Iterable[Manifest]) -> list[Manifest]:
        query = {"content_type": "application/apply-patch+yaml", "fieldManager": MANAGER, "force": "true"}
        return [must(self._api.request("PATCH", object_path(each), each, **query)) for each in manifests]

    def lose(self, losses: Sequence[tuple[Past, str]]) -> list[Past]:
        """Do what the node lifecycle controller does if a node stops responding. The taint evicts its pods."""
        for past, name in losses:
            node = past.node(name)
            self._patch(node, {"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}}, "/status")
            for pod in past.pods_on(name):
                self._patch(pod, UNREADY, "/status")
            self._taint(node, {"key": UNREACHABLE, "effect": "NoSchedule"}, {"key": UNREACHABLE, "effect": "NoExecute"})
        return self.settled([past.world for past, _name in losses])

    def release_pods(self, losses: Sequence[tuple[Past, str]]) -> list[Past]:
        """Declare that dead nodes are out of service."""
        for past, name in losses:
            self._taint(past.node(name), {"key": OUT_OF_SERVICE, "effect": "NoExecute"})
        return self.settled([past.world for past, _name in losses])

    def remove(self, removals: Sequence[tuple[Past, str]]) -> list[Past]:
        """Cordon and drain the nodes as kubectl does, and delete each whose drain finishes."""

        def to_evict(past: Past, name: str) -> list[Manifest]:
            return [pod for pod in past.pods_on(name) if owner_kind(pod) != "DaemonSet" and is_active(pod)]

        worlds, names = [past.world for past, _name in removals], [name for _past, name in removals]
        for past, name in removals:
            self._patch(past.node(name), {"spec": {"unschedulable": True}})
        pasts = self.settled(worlds, rest=0)
        while sum(self._evict(pod) for each in zip(pasts, names, strict=True) for pod in to_evict(*each)):
            pasts = self.settled(worlds)
        for past, name in zip(pasts, names, strict=True):
            if not to_evict(past, name):
                for each in (past.node(name), *past.pods_on(name)):
                    must(self._api.delete(each))
        return self.settled(worlds)

    def _evict(self, pod: Manifest) -> bool:
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod["metadata"]["name"]}}
        response = self._api.request("POST", f"{object_path(pod)}/eviction", eviction)
        assert response.accepted or response.status in (404, 429), response.message
        return response.status != 429

    def _taint(self, node: Manifest, *taints: Manifest) -> None:
        self._patch(node, {"spec": {"taints": [*node["spec"].get("taints", []), *taints]}})

    def _patch(self, target: Manifest, patch: Manifest, subresource: str = "") -> None:
        must(self._api.request("PATCH", object_path(target) + subresource, patch, MERGE))

    def _create(self, manifests: Iterable[Manifest]) -> list[Manifest]:
        """Send no spaces, because the controllers compare the bytes of a ControllerRevision."""
        bodies = ((collection_path(each), json.dumps(each, separators=(",", ":")).encode()) for each in manifests)
        return [must(self._api.request("POST", path, body)) for path, body in bodies]

    def _copy(self, original: Past, world: World) -> None:
        """Create the same objects while no controller runs. A Job that has ended is left out."""
        manifests = {each["metadata"]["name"]: each for each in (*world.scaled, *world.jobs)}
        uids: dict[str, str] = {}
        for stored in (each for kind in KINDS for each in original.state[kind] if not has_ended(each)):
            text = json.dumps(stored).replace(original.world.name, world.name)
            own = json.loads(_UID.sub(lambda uid: uids.get(uid[0], uid[0]), text))
            kind, metadata, status = own["kind"], own["metadata"], own.pop("status", None)
            if kind in (*WORKLOAD_KINDS, "Job"):
                (created,) = self.apply([manifests[metadata["name"]]])
            else:
                kept = ("annotations", "finalizers", "generateName", "labels", "name", "namespace", "ownerReferences")
                own["metadata"] = {key: metadata[key] for key in kept if key in metadata}
                (created,) = self._create([{**own, "status": status} if kind == "Node" else own])
            uids[stored["metadata"]["uid"]] = created["metadata"]["uid"]
            if kind == "Job":
                self._patch(own, {"status": {"failed": status.get("failed", 0)}}, "/status")
            elif kind == "ResourceQuota" or (kind == "Pod" and node_of(own)):
                self._patch(own, {"status": status}, "/status")
            if "deletionTimestamp" in metadata:
                must(self._api.request("DELETE", object_path(own)))

    def _reset(self, worlds: Sequence[World]) -> None:
        self.plane.stop_controllers()
        self.plane.stop_scheduler()
        options = {"gracePeriodSeconds": 0, "propagationPolicy": "Background"}
        stored = [each for state in read(self._api).values() for kind in KINDS for each in state[kind]]
        for each in stored:
            if each["metadata"].get("finalizers"):
                self._patch(each, {"metadata": {"finalizers": None}})
        for path in set(map(collection_path, stored)):
            must(self._api.request("DELETE", path, options))
        self._create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": each.name}} for each in worlds)

    def _start(self) -> None:
        """A quota stops counting a pod on a dead node only at its next full synchronization."""
        self.plane.start_controllers(*CONTROLLERS, flags=("--resource-quota-sync-period=1s",))
        self.plane.start_scheduler({"percentageOfNodesToScore": 100})
