# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that the gate knows about one pod template, and the eviction order that follows from it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple, Optional

from ..api.documents import Document
from ..api.findings import Subject
from ..api.objects import mapping
from ..api.quantity import BINARY_SI, ZERO, Quantity
from ..api.scopes import CLUSTER_SCOPED
from ..api.workloads import PodTemplateRef
from ..kubelet.eviction import CRITICAL_PRIORITY, rank_key
from ..resources.requests import memory_limit, pod_limits
from ..resources.resource_lists import containers
from ..resources.resource_names import MEMORY
from ..scheduling.cluster.pod import Pod, PodInfo
from ..scheduling.cluster.pod_answers import PodAnswer
from ..scheduling.simulation.forecasts import Forecast
from ..scheduling.simulation.survival import Survival
from ..validation.field import FieldError
from .qos import QosResult
from .schedule import YES, Placement

_UNLIMITED_USAGE = 2**70  # More bytes than any limit.


class WorkloadReport(NamedTuple):
    """The results of all checks for one pod template. The gate, the policy and the reports share this value."""

    subject: Subject
    template: PodTemplateRef
    errors: Sequence[FieldError]
    qos: Optional[QosResult]  # None if the API server cannot decode the object.
    priority: int
    placements: Sequence[Placement]
    simulated_losses: Mapping[int, int]  # Number of lost nodes to number of simulations.
    failed_losses: Sequence[Survival]  # Their `unplaced` has only the pods of this workload.
    can_start: bool = True  # False if admission or every kubelet rejects the pods.
    forecast: Forecast = Forecast()
    neighbors: Optional[Mapping[str, Sequence[Pod]]] = None  # The cluster's other pods by node, if they are known.
    environment: str = ""  # of its release, in a repository
    answer: Optional[PodAnswer] = None  # to the dry run of one of its pods

    @property
    def pod(self) -> PodTemplateRef:
        """The template with what admission has changed in a dry run."""
        return as_admitted(self.template, self.answer)

    @property
    def title(self) -> str:
        """The name of the object, and the role of the template in it."""
        return f"{self.subject.title} ({self.template.role.name})" if self.template.role else self.subject.title

    @property
    def running(self) -> int:
        """How many of the `placements` are known to run."""
        return sum(each.outcome == YES for each in self.placements) if self.can_start and not self.errors else 0


class MemoryClaim(NamedTuple):
    """What decides the place of a pod in the eviction order. The request and the limit are in bytes."""

    request: int
    limit: Optional[int]
    priority: int

    @property
    def is_critical(self) -> bool:
        return self.priority >= CRITICAL_PRIORITY

    @property
    def rank(self) -> tuple[int, ...]:
        """The kubelet's sort key if the pod uses its full limit. Critical pods come last."""
        usage = _UNLIMITED_USAGE if self.limit is None else self.limit
        return self.is_critical, *rank_key(usage, self.request, self.priority)

    @property
    def reason(self) -> str:
        """Why the pod has its position in the eviction order."""
        requests = f"requests {_bytes(self.request) if self.request else 'nothing'}"
        priority = f"priority {self.priority}"
        if self.is_critical:
            return f"never evicted at {priority}"
        if self.limit is None:
            return f"has no limit and {requests}; {priority}"
        if self.limit <= self.request:
            return f"{requests} and may use no more; {priority}"
        return f"may use {_bytes(self.limit)} and {requests}, {_bytes(self.limit - self.request)} over; {priority}"


class EvictionEntry(NamedTuple):
    """A workload under memory pressure."""

    workload: WorkloadReport
    qos: QosResult
    claim: MemoryClaim


class RankedPod(NamedTuple):
    """A pod of the release or of the cluster in the eviction order of its node."""

    namespace: str
    name: str
    claim: MemoryClaim


def as_admitted(template: PodTemplateRef, answer: Optional[PodAnswer]) -> PodTemplateRef:
    """Return a template with what admission has changed in the dry run of its pod."""
    if not (answer and answer.is_admitted):
        return template
    metadata = template.metadata
    if answer.labels:
        metadata = {**metadata, "labels": {**mapping(metadata.get("labels")), **answer.labels}}
    return template._replace(metadata=metadata, spec=answer.pod_spec(template.spec))


def subject_of(document: Document, namespace: str) -> Subject:
    """Return the subject of a document. `namespace` is the default for namespaced kinds."""
    default = "" if document.value.get("kind") in CLUSTER_SCOPED else namespace
    return Subject.from_object(document.value, document.source, default)


def predict_eviction(workloads: Iterable[WorkloadReport]) -> list[EvictionEntry]:
    """Return the kubelet's eviction order if every pod uses its full memory limit. Critical pods come last."""
    entries = []
    for workload in workloads:
        if qos := workload.qos:
            limit = qos.limits[MEMORY].value() if MEMORY in qos.limits else None
            claim = MemoryClaim(qos.requests.get(MEMORY, ZERO).value(), limit, workload.priority)
            entries.append(EvictionEntry(workload, qos, claim))
    return sorted(entries, key=lambda entry: entry.claim.rank)


def pods_by_node(order: Iterable[EvictionEntry]) -> dict[str, list[tuple[str, EvictionEntry]]]:
    """Return the names and entries of the pods on each node, in eviction order."""
    nodes: dict[str, list[tuple[str, EvictionEntry]]] = {}
    for entry in order:
        for pod, node in sorted((each.pod, each.node) for each in entry.workload.placements if each.node):
            nodes.setdefault(node, []).append((pod, entry))
    return dict(sorted(nodes.items()))


def eviction_by_node(workloads: Sequence[WorkloadReport]) -> dict[str, list[RankedPod]]:
    """Return the eviction order of each node that gets a pod of the workloads, with the pods that already run there."""
    claims: dict[PodInfo, MemoryClaim] = {}
    nodes: dict[str, dict[tuple[str, str], PodInfo]] = {}
    for workload in workloads:
        for placement, node in zip((pod for pod in workload.placements if pod.node), workload.forecast.nodes):
            if node not in nodes:
                others = (workload.neighbors or {}).get(node, ())
                nodes[node] = {(pod.namespace, pod.name): pod.pod_info for pod in others}
            nodes[node][placement.pod_info.namespace, placement.pod] = placement.pod_info
    ranked = {}
    for node, pods in sorted(nodes.items()):
        claims.update((pod_info, _claim_of(pod_info)) for pod_info in pods.values() if pod_info not in claims)
        entries = (RankedPod(*name, claims[pod_info]) for name, pod_info in pods.items())
        ranked[node] = sorted(entries, key=lambda pod: (pod.claim.rank, pod.namespace, pod.name))
    return ranked


def _claim_of(pod_info: PodInfo) -> MemoryClaim:
    """One container without a limit can fill the node."""
    spec, gates = pod_info.spec, pod_info.gates
    is_limited = all(memory_limit(container, spec, gates) for container in containers(spec))
    limit = pod_limits(spec, gates).get(MEMORY) if is_limited else None
    return MemoryClaim(pod_info.requests.get(MEMORY, 0), limit.value() if limit else None, pod_info.priority)


def _bytes(amount: int) -> str:
    return Quantity(amount, format_=BINARY_SI).canonical()
