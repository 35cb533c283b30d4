# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What becomes of a pod that is evicted, preempted or lost with its node. Every simulation reads these rules."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from enum import Enum
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ...api.jobs import job_failure, replaces_only_stopped_pods
from ...api.objects import NO_EXECUTE, Taint, field_at, int_or_default
from ...api.selectors import parse_int64
from ...api.workloads import PodTemplateRef, WorkloadKey
from ..cluster.cache import Cluster
from ..cluster.node_data import DataKind, NodeData, node_data
from ..cluster.node_index import UNREACHABLE
from ..cluster.pod import Pod
from ..cluster.snapshot import Document, namespaced_name
from ..results.replicas import Replica
from .evictions import Budget, Evictable, Evictables, read_evictables
from .sequence import BLOCKED, is_ordered
from .webhooks import Webhooks

EVICTS_FROM_DEAD_NODE = Taint(UNREACHABLE.key, "", NO_EXECUTE)


class Reason(Enum):
    """What becomes of a pod. The values are those of the JSON report."""

    SUCCESSOR = "successor"
    # It gets none.
    NO_CONTROLLER = "no-controller"
    PART_OF_NODE = "part-of-node"  # a static pod, or that of a DaemonSet
    ALREADY_REPLACED = "already-replaced"
    JOB_FAILS = "job-fails"
    REJECTED = "rejected"  # by admission
    # Its successor waits.
    NODE_DELETION = "waits-for-node-deletion"
    PREDECESSOR = "waits-for-predecessor"
    WEBHOOK = "waits-for-webhook"
    UNSCHEDULABLE = "unschedulable"
    UNKNOWN = "unknown"  # It depends on objects that the snapshot lacks.
    # Its successor runs on another node.
    DATA_STAYS = "data-stays"
    DATA_MAY_STAY = "data-may-stay"


WITH_SUCCESSOR = (Reason.SUCCESSOR, Reason.NODE_DELETION)
UNEVENTFUL = (Reason.SUCCESSOR, Reason.PART_OF_NODE, Reason.ALREADY_REPLACED)


class Fate(NamedTuple):
    """A reason, and its particulars as a clause."""

    reason: Reason
    message: str = ""


def rejected(cause: str) -> Fate:
    """Return the fate of a pod whose successor admission rejects."""
    return Fate(Reason.REJECTED, f"the API server would reject a new pod: {cause}")


class PodFate(NamedTuple):
    """The fate of a pod, with its workload. Only a pod of the manifests has a `template`."""

    kind: str
    namespace: str
    name: str
    pod: str
    reason: Reason
    message: str
    template: Optional[PodTemplateRef] = None
    cause: str = ""  # set if `message` is the scheduler's, and there are plainer words

    @property
    def workload(self) -> WorkloadKey:
        return self.kind, self.namespace, self.name

    @property
    def is_unknown(self) -> bool:
        return self.reason is Reason.UNKNOWN

    def __str__(self) -> str:
        return f"{self.namespace}/{self.pod}"

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `fates` or `unplaced`."""
        return {**dict(zip(self._fields[:-2], self)), "reason": self.reason.value}


class Owner(NamedTuple):
    """The manifest of a pod, and what its controller creates in place of one that is gone."""

    template: PodTemplateRef
    successor: Callable[[Pod], Replica] = Replica


class Owners:
    """Knows who recreates each pod of a cluster. `rejected` has the workloads whose pods admission rejects, and why.

    `model` returns the successor of a pod of the snapshot, if the caller knows it.
    """

    def __init__(
        self,
        cluster: Cluster,
        rejected: Optional[Mapping[WorkloadKey, str]] = None,
        model: Optional[Callable[[Pod], Pod]] = None,
    ) -> None:
        self.of_manifests: dict[Pod, Owner] = {}
        self.rejected = dict(rejected or {})
        self.failures: Counter[WorkloadKey] = Counter()  # the pods that each Job has lost in an enclosing simulation
        self._cluster, self._model = cluster, model

    @cached_property
    def evictables(self) -> Evictables:
        """The controller and the budgets of each pod of the snapshot."""
        return read_evictables(self._cluster.snapshot)

    @cached_property
    def webhooks(self) -> Webhooks:
        """The admission webhooks that new pods need."""
        return Webhooks(self._cluster)

    @cached_property
    def _set_aside(self) -> dict[tuple[str, str], Document]:
        return {namespaced_name(pod): pod for pods in self._cluster.snapshot.replaced.values() for pod in pods}

    def evictable(self, pod: Pod) -> Optional[Evictable]:
        """Return what the snapshot says about a pod or its predecessor, unless it is one of the manifests."""
        return None if pod in self.of_manifests else self.evictables[0].get((pod.namespace, pod.name))

    def workload(self, pod: Pod) -> WorkloadKey:
        """Return the topmost known owner of a pod, or the pod itself."""
        if own := self.evictable(pod):
            return own.controller.workload
        return self.of_manifests[pod].template.key if pod in self.of_manifests else ("Pod", pod.namespace, pod.name)

    def budgets(self, pod: Pod) -> list[Budget]:
        """Return the disruption budgets of a pod of the snapshot."""
        own = self.evictable(pod) if self._cluster.snapshot.of("PodDisruptionBudget") else None
        return own.budgets if own else []

    def describe(self, pod: Pod, fate: Fate) -> PodFate:
        """Return a fate with the names of its pod."""
        owner = self.of_manifests.get(pod)
        return PodFate(*self.workload(pod), pod.name, *fate, owner.template if owner else None)

    def fate(self, pod: Pod, is_lost: bool = False, failures: int = 1) -> Fate:
        """Return whether the controller replaces a pod that is deleted, or that `is_lost` with its node.

        `failures` is the number of pods that its Job loses, with this one.
        """
        own, workload = self.evictable(pod), self.workload(pod)
        kind = own.controller.kind if own else workload[0]
        job = own.controller.stored if own and kind == "Job" else {}
        awaits_stop = kind == "StatefulSet" or (kind == "Job" and replaces_only_stopped_pods(job))
        if kind == "Node" or (kind == "DaemonSet" and is_lost):
            return Fate(Reason.PART_OF_NODE)
        if pod.terminating and not awaits_stop:
            return Fate(Reason.ALREADY_REPLACED)
        if kind in ("", "Pod"):
            return Fate(Reason.NO_CONTROLLER, "no controller would recreate it")
        if own and job and (setting := job_failure(job, own.document, self.failures[workload] + failures, not is_lost)):
            return Fate(Reason.JOB_FAILS, f"the Job fails for good, because {setting}")
        if workload in self.rejected:
            return rejected(self.rejected[workload])
        if is_lost and awaits_stop:
            return Fate(Reason.NODE_DELETION, f"a {kind} replaces it only when it is known to have stopped")
        if is_lost and pod.pod_info.tolerates_forever(EVICTS_FROM_DEAD_NODE):
            return Fate(Reason.NODE_DELETION, "it tolerates an unreachable node forever")
        if is_lost and pod.pod_info.claim_names and (claims := self._attached_claims(pod)):
            return Fate(Reason.NODE_DELETION, f"the volume of the claim {claims[0]} stays attached to the lost node")
        return Fate(Reason.SUCCESSOR)

    def leaves_for_good(self, pod: Pod) -> bool:
        """Return whether a pod of the snapshot is about to end, and no successor waits to take its place."""
        number, own = self._cluster.pods.node_of(pod), self.evictable(pod) if pod.terminating else None
        if not own or number is None or self._cluster.unreachable >> number & 1 or own.controller.is_ignored:
            return False
        if own.controller.kind == "StatefulSet" and "replicas" in own.controller.spec:
            start = int_or_default(field_at(own.controller.spec, "ordinals.start"))
            ordinal = parse_int64(pod.name.rpartition("-")[2]) or 0
            return ordinal not in range(start, start + int_or_default(own.controller.spec["replicas"]))
        return self.fate(pod).reason is Reason.ALREADY_REPLACED

    def successor(self, pod: Pod) -> Replica:
        """Return the pod that replaces one whose fate is among `WITH_SUCCESSOR`."""
        if pod in self.of_manifests:
            return self.of_manifests[pod].successor(pod)
        if self._model:
            return Replica(self._model(pod))
        own = self.evictables[0][pod.namespace, pod.name]
        return Replica(Pod(pod.name, own.replacement(pod, self._cluster.snapshot)))

    def quota_risks(self) -> set[str]:
        """Return the namespaces in which a quota may reject a successor. Elsewhere, none does in any loss or drain."""
        quotas = self._cluster.quotas
        if not quotas.accounts:
            return set()
        successions = []
        for pod, _number in self._cluster.pods:
            if pod.namespace in quotas.accounts and self.fate(pod).reason is Reason.SUCCESSOR:
                successor = pod if pod in self.of_manifests else self.successor(pod).pod
                successions.append((pod, successor.pod_info))
        return quotas.at_risk(successions)

    def hold(self, successor: Pod) -> Optional[Fate]:
        """Return what keeps a controller from creating a successor at this moment."""
        if name := self.unready_predecessor(successor):
            return Fate(Reason.PREDECESSOR, BLOCKED.format(pod=successor.name, pending=name))
        if name := self.webhooks.without_server(successor):
            return Fate(Reason.WEBHOOK, f"the webhook {name} must admit a new pod, and none of its own pods is left")
        return None

    def unready_predecessor(self, pod: Pod) -> str:
        """Return the pod for which an OrderedReady StatefulSet waits (stateful_set_control.go processReplica)."""
        cluster = self._cluster
        for name in self._predecessors(pod):
            earlier, number = cluster.pods.by_name.get((pod.namespace, name), (None, 0))
            if not (earlier and earlier.ready) or earlier.terminating or cluster.unreachable >> number & 1:
                return name
        return ""

    def data(self, pod: Pod) -> list[NodeData]:
        """Return the volumes of a pod of the snapshot whose data is on its node."""
        if not pod.pod_info.volumes:
            return []
        own = self.evictable(pod)
        document = own.document if own else self._set_aside.get((pod.namespace, pod.name))
        is_of_node = own.controller.is_ignored if own else self.workload(pod)[0] == "DaemonSet"
        return list(node_data(self._cluster, document)) if document and not is_of_node else []

    def left_data(self, pod: Pod) -> Optional[Fate]:
        """Return the data that a pod's successor lacks on another node, unless it ends with the pod anyway."""
        found = self.data(pod)
        for kind, reason in ((DataKind.HOST_PATH, Reason.DATA_STAYS), (DataKind.UNRECORDED, Reason.DATA_MAY_STAY)):
            if places := [data.path or f"of the volume {data.volume}" for data in found if data.kind is kind]:
                return Fate(reason, f"the hostPath {', '.join(places)}")
        return None

    def _attached_claims(self, pod: Pod) -> list[str]:
        storage = self._cluster.storage
        return [claim.name for claim in storage.claims_of(pod.pod_info) if storage.attaches_to_one_node(claim)]

    def _predecessors(self, pod: Pod) -> list[str]:
        if own := self.evictable(pod):
            earlier = (
                sorted(ordinal for ordinal in own.controller.ordered if ordinal < own.ordinal) if own.ordinal else []
            )
            return [own.controller.ordered[ordinal] for ordinal in earlier]
        if pod not in self.of_manifests:
            return []
        template, ordinal = self.of_manifests[pod].template, pod.name.rpartition("-")[2]
        if not (is_ordered(template) and ordinal.isdecimal()):
            return []
        start = int_or_default(field_at(template.owner, "spec.ordinals.start"))
        return [
            f"{template.name}-{number}" for number in range(start, min(int(ordinal), start + (template.replicas or 0)))
        ]
