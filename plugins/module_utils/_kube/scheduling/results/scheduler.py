# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict the scheduling of single pods in a cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from functools import lru_cache
from itertools import islice
from typing import Any, NamedTuple, Optional

from ...api.versions import FeatureGates
from ...api.workloads import PodTemplateRef
from ..cluster.loader import load_cluster
from ..cluster.pod import PodInfo
from ..cluster.snapshot import Document, Snapshot
from ..cluster.volume_controller import CLAIM, VOLUME, apply_storage, create_claims
from ..filtering import FitResult, find_feasible_nodes
from ..framework import CycleState, Profile
from ..profiles import PLUGINS, recorded_profiles
from ..scoring import NodeScores
from .admission import Admission
from .explain import Failure, scheduling_failures
from .preemption import DisruptionBudget, parse_budget
from .replicas import NEW_REVISION, Replica, create_replicas
from .startup import KUBELET, check_startup

MAX_CACHED_PODS = 4096
UNKNOWN_PROFILE = Profile(scheduler_name="")
# A pod with spec.nodeName bypasses the scheduler, but the kubelet runs some filters (lifecycle/predicate.go).
KUBELET_FILTERS = {"NodeName", "TaintToleration", "NodeAffinity", "NodePorts", "NodeResourcesFit"}
KUBELET_PROFILE = Profile(
    disabled_filters=PLUGINS["filter"] - KUBELET_FILTERS, disabled_post_filters=PLUGINS["postFilter"], is_kubelet=True
)


class SchedulingResult(NamedTuple):
    """The scheduling cycle of one pod. Explain it before the cluster changes again."""

    replica: Replica
    cycle: CycleState
    fit: FitResult
    number: Optional[int] = None  # the node on which a simulation has placed the pod
    scores: Optional[NodeScores] = None
    blocked: str = ""  # why the controller does not create the pod
    failure: Optional[Failure] = None  # set if a queue has run the preemption


class Scheduler:
    """A cluster with its scheduler profiles. `manifests` are the objects that are applied together with the pods."""

    def __init__(
        self,
        snapshot: Snapshot,
        manifests: Iterable[Document],
        gates: FeatureGates,
        profiles: Optional[Mapping[str, Profile]] = None,
    ) -> None:
        profiles = recorded_profiles(snapshot) if profiles is None else profiles
        self._profiles = {"default-scheduler": Profile()} if profiles is None else profiles
        self._has_config = profiles is not None
        snapshot, manifests = snapshot.copy(), list(manifests)
        device_classes = set(snapshot.by_name("DeviceClass"))
        for document in manifests:
            if document.get("kind") not in (CLAIM, VOLUME):
                snapshot.add(document)
        self.cluster = load_cluster(snapshot, gates)
        self.cluster.new_device_classes = set(snapshot.by_name("DeviceClass")) - device_classes
        apply_storage(self.cluster.storage, manifests)
        self.budgets = [parse_budget(document) for document in snapshot.of("PodDisruptionBudget")]
        self._admission = Admission(snapshot, gates)
        self._cache_of: Callable[[PodInfo], dict[object, Any]] = lru_cache(MAX_CACHED_PODS)(lambda _pod_info: {})

    def replicas(self, template: PodTemplateRef, revision: str = NEW_REVISION) -> Iterator[Replica]:
        """Yield the pods of a template, with this value in their revision label."""
        return create_replicas(template, self._admission, self.cluster, revision)

    def predict(self, template: PodTemplateRef) -> Iterator[SchedulingResult]:
        """Yield the result of the first replica, or of each pod of a DaemonSet, without placing it."""
        return self.predict_each(islice(self.replicas(template), None if template.kind == "DaemonSet" else 1))

    def predict_each(self, replicas: Iterable[Replica]) -> Iterator[SchedulingResult]:
        """Yield the result of each pod, without placing it."""
        cluster = self.cluster
        for replica in replicas:
            pod = replica.pod
            create_claims(cluster.storage, replica.claims)
            with cluster.dry_run() if (pod.namespace, pod.name) in cluster.pods.by_name else nullcontext():
                cluster.remove_existing(pod)
                cycle = self.new_cycle(pod.pod_info)
                yield SchedulingResult(replica, cycle, check_startup(cycle, find_feasible_nodes(cycle)))

    def new_cycle(self, pod_info: PodInfo) -> CycleState:
        """Start a scheduling cycle with the profile that is responsible for the pod."""
        profile = self._profiles.get(pod_info.scheduler_name, UNKNOWN_PROFILE)
        profile = KUBELET_PROFILE if pod_info.node_name else profile
        return CycleState(pod_info, self.cluster, profile, self._cache_of(pod_info))

    def failure(self, result: SchedulingResult, budgets: Sequence[DisruptionBudget] = ()) -> Failure:
        """Run preemption, by default with the snapshot's `budgets`, and return why the pod has no feasible node."""
        if result.failure:
            return result.failure
        if result.fit.unknown:
            return Failure("unknown without " + ", ".join(result.fit.missing))
        if reasons := [status.reason for plugin, status in result.fit.failures if plugin == KUBELET]:
            return Failure(f"the pod gets a node, but does not start: {'; '.join(reasons)}")
        return scheduling_failures(result.cycle, result.fit, budgets or self.budgets)[0]

    def waiting_reason(self, cycle: CycleState) -> str:
        """Return why no scheduler tries the pod, or an empty string."""
        if cycle.profile is UNKNOWN_PROFILE and self._has_config:
            return f"no scheduler profile is named {cycle.pod_info.scheduler_name}"
        names = cycle.pod_info.scheduling_gates
        return f"waiting for scheduling gates: [{' '.join(names)}]" if names else ""  # plugins/schedulinggates
