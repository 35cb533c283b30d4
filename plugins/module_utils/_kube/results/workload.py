# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that the gate knows about one pod template, and the eviction order that follows from it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple, Optional

from ..api.documents import Document
from ..api.findings import Subject
from ..api.quantity import BINARY_SI, ZERO, Quantity
from ..api.scopes import CLUSTER_SCOPED
from ..api.workloads import PodTemplateRef
from ..kubelet.eviction import CRITICAL_PRIORITY, rank_key
from ..resources.resource_names import MEMORY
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

    @property
    def running(self) -> int:
        """How many of the `placements` are known to run."""
        return sum(each.outcome == YES for each in self.placements) if self.can_start and not self.errors else 0


class EvictionEntry(NamedTuple):
    """A workload under memory pressure, with its memory request and limit in bytes."""

    workload: WorkloadReport
    qos: QosResult
    request: int
    limit: Optional[int]

    @property
    def is_critical(self) -> bool:
        return self.workload.priority >= CRITICAL_PRIORITY

    @property
    def reason(self) -> str:
        """Why the workload has its position in the eviction order."""
        requests = f"requests {_bytes(self.request) if self.request else 'nothing'}"
        priority = f"priority {self.workload.priority}"
        if self.is_critical:
            return f"never evicted at {priority}"
        if self.limit is None:
            return f"has no limit and {requests}; {priority}"
        if self.limit <= self.request:
            return f"{requests} and may use no more; {priority}"
        return f"may use {_bytes(self.limit)} and {requests}, {_bytes(self.limit - self.request)} over; {priority}"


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
            entries.append(EvictionEntry(workload, qos, qos.requests.get(MEMORY, ZERO).value(), limit))
    return sorted(entries, key=_eviction_key)


def pods_by_node(order: Iterable[EvictionEntry]) -> dict[str, list[tuple[str, EvictionEntry]]]:
    """Return the names and entries of the pods on each node, in eviction order."""
    nodes: dict[str, list[tuple[str, EvictionEntry]]] = {}
    for entry in order:
        for pod, node in sorted((each.pod, each.node) for each in entry.workload.placements if each.node):
            nodes.setdefault(node, []).append((pod, entry))
    return dict(sorted(nodes.items()))


def _eviction_key(entry: EvictionEntry) -> tuple[int, ...]:
    usage = _UNLIMITED_USAGE if entry.limit is None else entry.limit
    return entry.is_critical, *rank_key(usage, entry.request, entry.workload.priority)


def _bytes(amount: int) -> str:
    return Quantity(amount, format_=BINARY_SI).canonical()
