# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict whether the pods of lost nodes fit on the remaining nodes.

A lost node keeps its Node object and gets the taint node.kubernetes.io/unreachable. No pod runs there, even with a
toleration. Controllers recreate its pods, except for bare, static and DaemonSet pods.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import combinations
from math import comb
from typing import Any, NamedTuple, Optional

from ...._base.errors import InputError, Problem
from ...api.objects import mapping, mappings
from ...api.workloads import PodTemplateRef
from ..cluster.cache import Cluster
from ..cluster.node_set import node_names, node_numbers
from ..cluster.pod import Pod
from ..cluster.snapshot import namespaced_name
from ..cluster.volume_binder import finish_provisioning
from ..results.replicas import Replica
from ..results.scheduler import Scheduler
from .sequence import Simulation

MAX_COMBINATIONS = 10_000
NOT_RECREATING = ("DaemonSet", "Node", "Pod")
Owner = tuple[str, str, Optional[PodTemplateRef]]
"""The kind and name of the object that owns a pod, and its template if it is one of the manifests."""


class UnplacedPod(NamedTuple):
    """A displaced pod that fits nowhere, with its owner. `template` is None for a pod of the snapshot."""

    kind: str
    namespace: str
    name: str
    pod: str
    message: str
    template: Optional[PodTemplateRef] = None
    is_unknown: bool = False  # It depends on missing objects.

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `unplaced`."""
        return {name: value for name, value in self._asdict().items() if name not in ("is_unknown", "template")}


class Survival(NamedTuple):
    """The result of losing some topology domains at once."""

    lost: list[str]
    lost_nodes: list[str]
    displaced: int
    unplaced: list[UnplacedPod]

    @property
    def survives(self) -> bool:
        return not self.unplaced

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `survival`."""
        return {**self._asdict(), "unplaced": [pod.as_dict() for pod in self.unplaced], "survives": self.survives}


def simulate_losses(scheduler: Scheduler, templates: Iterable[PodTemplateRef], count: int, key: str) -> list[Survival]:
    """Place the workloads, then try every loss of `count` domains of a label. Raise InputError for a bad count."""
    cluster = scheduler.cluster
    domains = sorted(name for name, nodes in cluster.domains(key).items() if nodes & ~cluster.future)
    if not domains:
        raise InputError([Problem("survive_key", f"no node has the label {key}", "a label of the nodes")])
    if not 1 <= count <= len(domains):
        found = f"{count} of {len(domains)} values of the label {key}"
        raise InputError([Problem("survive", found, "a number from 1 to the number of values")])
    if comb(len(domains), count) > MAX_COMBINATIONS:
        found = f"{comb(len(domains), count)} ways to lose {count} of {len(domains)} values of {key}"
        raise InputError([Problem("survive", found, f"at most {MAX_COMBINATIONS} ways")])
    with cluster.dry_run():
        owners, simulation = dict(_existing_owners(cluster)), Simulation(scheduler)
        for template in templates:
            for result in simulation.schedule_workload(template):
                owners[result.replica.pod] = template.kind, template.name, template
        finish_provisioning(cluster)
        # Each dry run reorders the pods of a node, so record their order first.
        pods = [[(pod, owners[pod]) for pod in on_node] for on_node in cluster.pods.by_node]
        return [_lose(scheduler, pods, key, list(lost)) for lost in combinations(domains, count)]


def _existing_owners(cluster: Cluster) -> Iterator[tuple[Pod, Owner]]:
    controllers = {
        namespaced_name(document): (str(owner.get("kind")), str(owner.get("name")), None)
        for document in cluster.snapshot.of("Pod")
        for owner in mappings(mapping(document.get("metadata")).get("ownerReferences"))
        if owner.get("controller") is True
    }
    for pod, _number in cluster.pods:
        yield pod, controllers.get((pod.namespace, pod.name), ("Pod", pod.name, None))


def _lose(scheduler: Scheduler, pods: list[list[tuple[Pod, Owner]]], key: str, domains: list[str]) -> Survival:
    cluster, simulation = scheduler.cluster, Simulation(scheduler)
    lost = cluster.with_values(key, domains)
    displaced, unplaced = [], []
    with cluster.dry_run(lost):
        for number in node_numbers(lost):
            for pod, owner in pods[number]:
                cluster.remove(pod, number)
                if owner[0] not in NOT_RECREATING:
                    displaced.append((pod, owner))
        for pod, (kind, name, template) in displaced:
            result = simulation.schedule(Replica(Pod(pod.name, pod.pod_info)))
            if result.number is None or not result.fit.feasible:
                message, is_unknown = scheduler.failure(result).message, bool(result.fit.unknown)
                unplaced.append(UnplacedPod(kind, pod.namespace, name, pod.name, message, template, is_unknown))
    return Survival(domains, node_names(lost, cluster.names), len(displaced), unplaced)
