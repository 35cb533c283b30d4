# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a workload has the pods that it asks for. The audit and the answer about one workload both ask here."""

from __future__ import annotations

from collections.abc import Iterator

from ....module_utils._base.text import plural
from ....module_utils._kube.api.objects import Object, field_at, mapping, mappings, text
from ....module_utils._kube.api.workloads import SCALABLE_KINDS, WorkloadKey, replica_count
from ....module_utils._kube.lint.rules.daemon_set_without_nodes import likely_mistake
from ....module_utils._kube.scheduling.cluster.node_set import node_names
from ....module_utils._kube.scheduling.cluster.owners import owners_of
from ....module_utils._kube.scheduling.cluster.pod import PodInfo, is_terminal, unready_reason
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.framework import CycleState, Profile
from ....module_utils._kube.scheduling.plans.obstacles import listed
from ....module_utils._kube.scheduling.results.replicas import with_daemon_tolerations
from .answers import Entry
from .state import ClusterState

NO_PODS, JOB_FAILED = "missing-pods", "job-failed"
_KINDS = (*sorted(SCALABLE_KINDS), "DaemonSet", "Job", "CronJob")
_READ_EVENTS = "read the events of its namespace with the reason FailedCreate, and check kube-controller-manager"


def top_workloads(state: ClusterState) -> Iterator[WorkloadKey]:
    """Yield the workloads of the snapshot, without the ReplicaSets and Jobs for which their owner stands."""
    for kind in _KINDS:
        for document in state.snapshot.of(kind):
            if not any(owner[0] in _KINDS and state.running.document(*owner) for owner in owners_of(document)):
                yield kind, *namespaced_name(document)


def missing_pods(state: ClusterState, workload: WorkloadKey) -> Iterator[Entry]:
    """Yield an entry if a workload lacks pods, or a Job has failed. A Pending pod exists, and has its own entry."""
    kind, document = workload[0], state.running.document(*workload)
    if not document or _is_deleted(document):
        return
    if kind == "DaemonSet":
        yield from _daemon_set(state, workload, document)
    elif kind == "Job":
        yield from _job(state, workload, document)
    elif kind == "CronJob":
        yield from _cron_job(state, workload)
    elif kind in SCALABLE_KINDS:
        yield from _replicas(state, workload, document)


def _replicas(state: ClusterState, workload: WorkloadKey, document: Object) -> Iterator[Entry]:
    """An ordered StatefulSet waits for an unready pod, which has its own entry."""
    active = [pod for pod in state.pods_of(workload) if not is_terminal(pod) and not _is_deleted(pod)]
    wanted = replica_count(document) or 0
    is_ordered = workload[0] == "StatefulSet" and field_at(document, "spec.podManagementPolicy") != "Parallel"
    if _condition(document, "ReplicaFailure"):
        summary = f"the API server rejects its new pods; it has {plural(len(active), 'pod')}"
        yield Entry(NO_PODS, workload, summary, fix="read the events of its namespace with the reason FailedCreate")
    elif len(active) < wanted and not (is_ordered and any(map(unready_reason, active))):
        yield Entry(NO_PODS, workload, f"it has only {len(active)} of its {plural(wanted, 'pod')}", fix=_READ_EVENTS)


def _daemon_set(state: ClusterState, workload: WorkloadKey, document: Object) -> Iterator[Entry]:
    """One that selects no node may wait for hardware or another system. It is a problem if it nearly selects one."""
    running, cluster = state.running, state.cluster
    spec = with_daemon_tolerations(mapping(field_at(document, "spec.template.spec")))
    cycle = CycleState(PodInfo(workload[1], {}, spec, state.gates), cluster, Profile())
    nodes = cycle.selected_nodes & ~cycle.untolerated_nodes
    if cycle.pod_info.node_name:
        nodes &= cluster.with_names([cycle.pod_info.node_name])
    pods = running.workloads.get(workload, ())
    covered = cluster.with_names(pod.node_name or running.daemon_node(pod) for pod in pods)
    if lacking := nodes & ~covered:
        names = listed(sorted(node_names(lacking, cluster.names)))
        yield Entry(NO_PODS, workload, f"it has no pod for {names}", fix=_READ_EVENTS)
    elif not nodes and not pods:
        _field, cause, fix = likely_mistake(cluster, cycle)
        summary = f"it has no pod, because {cause or 'it selects no node; it may wait for other hardware'}"
        yield Entry(NO_PODS, workload, summary, fix=fix, is_problem=bool(cause))


def _job(state: ClusterState, workload: WorkloadKey, document: Object) -> Iterator[Entry]:
    """Between two attempts, a Job has no pod. One with `managedBy` may run in another cluster."""
    status = mapping(document.get("status"))
    if failure := _condition(document, "Failed"):
        summary = f"it has failed: {text(failure.get('reason')) or 'no reason is recorded'}"
        yield Entry(JOB_FAILED, workload, summary, fix="read the logs of its pods, and then delete it or run it again")
        return
    has_started = state.pods_of(workload) or status.get("succeeded") or status.get("failed")
    is_due = replica_count(document) and not _condition(document, "Complete")
    if is_due and not has_started and not field_at(document, "spec.managedBy"):
        yield Entry(NO_PODS, workload, "it has never had a pod", fix=_READ_EVENTS)


def _cron_job(state: ClusterState, workload: WorkloadKey) -> Iterator[Entry]:
    """A later success ends a failure, although the CronJob keeps the failed Job."""
    jobs = sorted(
        state.jobs_of(workload),
        key=lambda job: (text(field_at(job, "metadata.creationTimestamp")), namespaced_name(job)),
    )
    for job in reversed(jobs):
        key = ("Job", *namespaced_name(job))
        if entry := next(missing_pods(state, key), None):
            yield entry._replace(subject=workload, summary=f"Job {key[2]}: {entry.summary}")
        if entry or _condition(job, "Complete"):
            return


def _condition(document: Object, name: str) -> Object:
    """Return a condition if it is true."""
    conditions = mappings(field_at(document, "status.conditions"))
    return next((entry for entry in conditions if (entry.get("type"), entry.get("status")) == (name, "True")), {})


def _is_deleted(document: Object) -> bool:
    return field_at(document, "metadata.deletionTimestamp") is not None
