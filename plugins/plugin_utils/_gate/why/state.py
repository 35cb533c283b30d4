# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All that `kubectl gate why` knows about a cluster."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime, timedelta
from functools import cached_property, partial

from ....module_utils._kube.api.objects import Object, field_at, mappings, text
from ....module_utils._kube.api.quantity import QuantityError, parse_quantity
from ....module_utils._kube.api.versions import FeatureGates
from ....module_utils._kube.kubelet.statuses import Explanation, explain_status
from ....module_utils._kube.scheduling.cluster.node import CONTROL_PLANE_KEYS
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ....module_utils._kube.scheduling.framework import Profile
from ....module_utils._kube.scheduling.plans.running import RunningCluster
from ....module_utils._kube.scheduling.results.scheduler import Scheduler
from ....module_utils._kube_api.usage_reader import NODE_METRICS, POD_METRICS
from .records import Records, parse_time

_SAME_KILL = timedelta(seconds=60)


class ClusterState(Records):
    """A whole cluster, with its nodes and its usage. `read_kubelet` returns `kubelet_stats` of a node.

    Raise InputError if the snapshot has no nodes, or malformed pods.
    """

    def __init__(
        self,
        snapshot: Snapshot,
        gates: FeatureGates,
        profiles: Mapping[str, Profile] | None = None,
        *,
        kubectl: Sequence[str] = ("kubectl",),
        read_kubelet: Callable[[str], Object] = lambda _node: {},
        now: datetime | None = None,
    ) -> None:
        super().__init__(snapshot, gates, now, kubectl)
        self.profiles, self.read_kubelet = profiles, read_kubelet
        self.running = RunningCluster(Scheduler(snapshot, (), gates, profiles))
        self.cluster = self.running.cluster

    def with_objects(self, documents: Sequence[Object]) -> RunningCluster:
        """Return another cluster with more objects. A Node replaces the one of the same name."""
        return RunningCluster(Scheduler(self.snapshot.with_objects(documents), (), self.gates, self.profiles))

    def pin_irreplaceable(self) -> None:
        """Keep plans from evicting a pod that would not come back."""
        self.running.owners.rejected = self.irreplaceable

    def pods_on(self, node: str) -> list[Object]:
        """Return the Pods of a node, also the finished ones."""
        return self._by_node.get(node, [])

    @cached_property
    def _by_node(self) -> dict[str, list[Object]]:
        by_node: dict[str, list[Object]] = {}
        for pod in self.snapshot.of("Pod"):
            by_node.setdefault(text(field_at(pod, "spec.nodeName")), []).append(pod)
        return by_node

    @cached_property
    def has_open_node(self) -> bool:
        """Whether some node is ready, and neither cordoned nor reserved for the control plane."""
        cluster = self.cluster
        closed = cluster.cordoned | self.running.down
        for taints, nodes in cluster.tainted.items():
            if any(taint.key in CONTROL_PLANE_KEYS for taint in taints):
                closed |= nodes
        return bool(cluster.all_nodes & ~closed)

    def memory_of_pod(self, namespace: str, name: str) -> int | None:
        """Return the working set in bytes according to the metrics API, or None."""
        metrics = self.running.document(POD_METRICS, namespace, name)
        amounts = [_memory(container) for container in mappings(metrics.get("containers"))]
        return None if not amounts or None in amounts else sum(filter(None, amounts))

    def memory_of_node(self, name: str) -> int | None:
        """Return the working set of the whole node in bytes according to the metrics API, or None."""
        return _memory(self.running.document(NODE_METRICS, "", name))

    def explanations(self, pod: Object) -> list[Explanation]:
        """Return what the status of a Pod records. An event of its node shows whether the whole node was full."""
        return explain_status(pod, self.gates, partial(self._was_full, text(field_at(pod, "spec.nodeName"))))

    def _was_full(self, node: str, timestamp: str) -> bool:
        time = parse_time(timestamp)
        events = self.events_of(self.running.document("Node", "", node), "SystemOOM")
        return any(time and event.time and abs(time - event.time) <= _SAME_KILL for event in events)


def _memory(metrics: Object) -> int | None:
    with suppress(QuantityError):
        amount = field_at(metrics, "usage.memory")
        return None if amount is None else parse_quantity(amount).value()
    return None
