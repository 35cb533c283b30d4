# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A running cluster: its workloads, its Pending pods, and the pods that a plan may move."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property
from typing import Optional

from ...api.objects import field_at, mapping, string_map
from ...api.workloads import WorkloadKey
from ...resources.defaulting import default_pod_spec
from ..cluster.loader import unassigned_pods
from ..cluster.node_data import DataKind
from ..cluster.node_set import NodeSet, first_node, node_count, union
from ..cluster.owners import owners_of
from ..cluster.pod import Pod, PodInfo
from ..cluster.snapshot import Document, namespaced_name
from ..filtering import FitResult, find_feasible_nodes
from ..framework import CycleState
from ..results.replicas import POD_TEMPLATE_HASH, Replica
from ..results.scheduler import UNKNOWN_PROFILE, Scheduler, SchedulingResult
from ..results.startup import check_startup
from ..simulation.evictions import Evictable
from ..simulation.successors import Owners, Reason

REPLACING_KINDS = ("ReplicaSet", "ReplicationController", "StatefulSet")
"""The controllers that replace an evicted pod with an equal one. A Job would lose its work."""
_DOWN_TAINTS = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")


class RunningCluster:
    """The cluster of a scheduler. Raise InputError if two pods have the same name."""

    def __init__(self, scheduler: Scheduler) -> None:
        self.scheduler, self.cluster = scheduler, scheduler.cluster
        self.owners = Owners(self.cluster, model=self.successor)
        self._evictables, self.budgets = self.owners.evictables
        self.pending = sorted(unassigned_pods(self.cluster.snapshot, self.cluster.gates), key=str)
        # No pod of this or a lower priority preempts another one. A Pending pod may get a node, and then be a victim.
        pods = (*(pod for pod, _number in self.cluster.pods), *self.pending)
        self.lowest_priority = min((pod.pod_info.priority for pod in pods), default=0)
        self._admitted: dict[tuple[str, str], PodInfo] = {}
        self._documents: dict[str, dict[tuple[str, str], Document]] = {}

    def document(self, kind: str, namespace: str, name: str) -> Document:
        """Return an object of the snapshot, or an empty mapping."""
        if kind not in self._documents:
            self._documents[kind] = {namespaced_name(document): document for document in self.cluster.snapshot.of(kind)}
        return self._documents[kind].get((namespace or "default", name), {})

    def evictable(self, pod: Pod) -> Optional[Evictable]:
        """Return the controller and the budgets of a pod, or None if the snapshot lacks the pod."""
        return self._evictables.get((pod.namespace, pod.name))

    def workload_of(self, pod: Pod) -> WorkloadKey:
        """Return the topmost known owner of a pod, or the pod itself."""
        own = self.evictable(pod)
        return own.controller.workload if own else ("Pod", pod.namespace, pod.name)

    def top_owner(self, pod: Pod) -> WorkloadKey:
        """Return the object whose manifest a user edits to change a pod, such as a CronJob or a Rollout."""
        chain = [("Pod", pod.namespace, pod.name)]
        while owners := [owner for owner in owners_of(self.document(*chain[-1])) if owner not in chain]:
            chain.append(owners[0] if self.document(*owners[0]) else owners[-1])
        return chain[-1]

    @cached_property
    def workloads(self) -> dict[WorkloadKey, list[Pod]]:
        """The pods of each workload in the snapshot, also the Pending ones, but not those that terminate."""
        workloads: dict[WorkloadKey, list[Pod]] = {}
        for pod in (*(pod for pod, _number in self.cluster.pods), *self.pending):
            if not pod.terminating:
                workloads.setdefault(self.workload_of(pod), []).append(pod)
        return workloads

    @cached_property
    def down(self) -> NodeSet:
        """The nodes whose kubelet is not ready or does not respond."""
        tainted = self.cluster.tainted.items()
        return union(nodes for taints, nodes in tainted if any(taint.key in _DOWN_TAINTS for taint in taints))

    def successor(self, pod: Pod) -> Pod:
        """Return a pod as the scheduler gets it from its controller. It keeps the name."""
        own = self.evictable(pod)
        if pod.node_name and (admitted := self._admitted.get((pod.namespace, pod.name))):
            return Pod(pod.name, admitted)
        return Pod(pod.name, own.replacement(pod, self.cluster.snapshot) if own else pod.pod_info)

    def set_successor(self, pod: Pod, admitted: Document) -> None:
        """Use the Pod that the API server has returned for a dry run of the replacement, instead of a prediction."""
        predicted = self.successor(pod).pod_info
        labels = {**predicted.labels, **string_map(field_at(admitted, "metadata.labels"))}
        spec = default_pod_spec(mapping(admitted.get("spec")), self.cluster.gates)
        self._admitted[pod.namespace, pod.name] = replace(predicted, labels=labels, spec=spec)

    def daemon_node(self, pod: Pod) -> str:
        """Return the node to which a DaemonSet has pinned its pod with a required node affinity, or ""."""
        if self.workload_of(pod)[0] != "DaemonSet":
            return ""
        nodes = self.cluster.in_any_term(pod.pod_info.required_nodes or ())
        return self.cluster.names[first_node(nodes)] if node_count(nodes) == 1 else ""

    def fit(self, pod_info: PodInfo) -> tuple[CycleState, FitResult]:
        """Run the filters for a pod on the cluster as it is now."""
        cycle = self.scheduler.new_cycle(pod_info)
        return cycle, check_startup(cycle, find_feasible_nodes(cycle))

    def attempt(self, pod: Pod) -> SchedulingResult:
        """Return the scheduling cycle of a pod, without placing it."""
        return SchedulingResult(Replica(pod), *self.fit(pod.pod_info))

    def has_profile(self, pod_info: PodInfo) -> bool:
        """Return whether the rules of the pod's scheduler are known."""
        return self.scheduler.new_cycle(pod_info).profile is not UNKNOWN_PROFILE

    def is_tried(self, pod_info: PodInfo) -> bool:
        """Return whether a known scheduler tries to place the pod."""
        return self.has_profile(pod_info) and not pod_info.scheduling_gates

    def is_rolling_out(self, workload: WorkloadKey) -> bool:
        """Return whether a Deployment has pods of several templates."""
        return len({pod.pod_info.labels.get(POD_TEMPLATE_HASH) for pod in self.workloads.get(workload, ())}) > 1

    def is_only_replica(self, pod: Pod) -> bool:
        """Return whether the workload has no ready pod while this one is away."""
        pods = self.workloads.get(self.workload_of(pod), ())
        return not any(other.ready and other.node_name and other.name != pod.name for other in pods)

    def stays_because(self, pod: Pod) -> str:
        """Return why no plan may evict a running pod, such as "has no controller". Return "" if one may."""
        own = self.evictable(pod)
        if own is None or pod.node_name not in self.cluster.number:
            return "does not run yet"
        kind = own.controller.kind
        if kind not in REPLACING_KINDS:
            return {"": "has no controller", "Node": "is a static pod"}.get(kind, f"belongs to a {kind}")
        if pod.terminating:
            return "is terminating"
        if not pod.ready:
            return "is not ready, so nothing would show that its replacement works"
        if self.down >> self.cluster.number[pod.node_name] & 1:
            return "runs on a node that is not ready"
        if volume := self.local_volume(pod):
            return f"has local data in the volume {volume}"
        if self.owners.fate(pod).reason is Reason.REJECTED:
            return f"could not be created again: {self.owners.rejected[own.controller.workload]}"
        return self._unlike_successor(pod, own) or _protection(pod, own)

    def local_volume(self, pod: Pod, or_empty_dir: bool = True) -> str:
        """Return the name of a volume whose data stays on the pod's node, or ""."""
        found = (data for data in self.owners.data(pod) if or_empty_dir or data.kind is not DataKind.TEMPORARY)
        return next((data.volume for data in found), "")

    def _unlike_successor(self, pod: Pod, own: Evictable) -> str:
        """Return why the controller would not create an equal pod at once."""
        controller, labels = own.controller, pod.pod_info.labels
        if controller.node_name:
            return "has a nodeName in its template"
        if pod.pod_info.resource_claims:
            return "has claimed devices"
        document, successor = self.document(*controller.workload), self.successor(pod).pod_info
        if field_at(document, "spec.template.spec.schedulingGates") or successor.scheduling_gates:
            return "has scheduling gates in its template"
        if not self.is_tried(successor):
            return f"has the scheduler {successor.scheduler_name}"
        revision = field_at(document, "status.updateRevision")
        if self.is_rolling_out(controller.workload) or (
            revision and revision != labels.get("controller-revision-hash")
        ):
            return "is part of an unfinished rollout"
        if name := self.owners.unready_predecessor(pod):
            return f"would not be created again before {name} is ready"
        if name := self.owners.webhooks.without_server(pod, leaving=pod):
            return f"would not be created again while the webhook {name} is down"
        return ""


def _protection(pod: Pod, own: Evictable) -> str:
    """Return why the eviction API rejects the pod (EvictionREST.Create)."""
    if not own.budgets:
        return ""
    budget, *others = own.budgets
    if others:
        return "has more than one PodDisruptionBudget"
    return "" if budget.allows(budget.healthy, True) else f"is protected by the PodDisruptionBudget {budget.name}"
