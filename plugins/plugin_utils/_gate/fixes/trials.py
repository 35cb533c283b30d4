# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the checks again on a changed release or cluster, to see what the change does."""

from __future__ import annotations

import gc
import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.edits import with_changes
from ....module_utils._kube.api.findings import Finding, Subject
from ....module_utils._kube.api.objects import Object
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.schedule import NO
from ....module_utils._kube.results.workload import WorkloadReport
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.results.changes import patched
from ....module_utils._kube.scheduling.scaling.new_nodes import Demand, NodeModels
from ....module_utils._kube.scheduling.simulation.survival import silent
from ..request.helm_output import document_key
from ..request.request import Request

Check = Callable[[Request], GateResult]

# The work of a trial grows with the objects and pods. These limits keep the time for large inputs in proportion.
MIN_TRIALS, MAX_TRIALS, MAX_WORK = 3, 64, 40_000
START_WORK = 6_000  # takes as long as the start of the gate
AT_LIMIT = "the search for fixes has reached its limit"


class Trials:
    """A limited number of runs of `check`, each compared with the `result` for the unchanged request."""

    def __init__(self, request: Request, result: GateResult, check: Check) -> None:
        self._check = check
        self._errors = _errors(result.findings)
        work = len(result.documents) + len(result.nodes) + len(request.snapshot.of("Pod"))
        work += sum(len(each.placements) for each in result.workloads) + sum(each.displaced for each in result.survival)
        # With a cluster, the trials cost about as much as the start of the gate and its check of the input.
        affordable = MIN_TRIALS + START_WORK // work if request.cluster else MAX_WORK // work
        self.left = min(MAX_TRIALS, max(MIN_TRIALS, affordable))
        self.refused = 0  # the trials that were asked for after the last one

    def run(self, request: Request) -> GateResult | None:
        """Return the result for a changed request, or None if it is too large or no trial is left."""
        if not self.left:
            self.refused += 1
            return None
        self.left -= 1
        request.options.schedule.progress("trying fixes")
        gc.collect(0)  # The cluster of the last check has reference cycles, and the gate rarely collects garbage.
        try:
            return self._check(request.with_schedule(suggests=False, max_explained=0, progress=silent))
        except InputError:
            return None

    def adds_errors(self, result: GateResult) -> bool:
        """Return whether a trial has an error that the unchanged request does not have."""
        return bool(self.harmed(result))

    def harmed(self, result: GateResult) -> set[Subject]:
        """Return the objects that have such an error."""
        return {subject for _rule, subject, _field in _errors(result.findings) - self._errors}


def _errors(findings: Iterable[Finding]) -> Counter[tuple[str, Subject, str]]:
    """Count the errors by their field without indexes, which change when a fix removes an item."""
    errors = {(each.rule, each.object, each.field) for each in findings if each.is_blocking}
    return Counter((rule, subject, re.sub(r"\[\d+\]", "[]", field)) for rule, subject, field in errors)


def with_cluster_objects(request: Request, objects: Sequence[Object], is_future: bool = False) -> Request:
    """Return the request with more or changed nodes. Pods use `is_future` ones only if they fit on no other."""
    snapshot = request.snapshot.with_objects(objects)
    if is_future:
        snapshot.future_nodes = frozenset(each["metadata"]["name"] for each in objects if each["kind"] == "Node")
    return request._replace(cluster=request.cluster and request.cluster._replace(snapshot=snapshot))


def with_parts(request: Request, owner: Object, changes: Iterable[tuple[object, Object]]) -> Request:
    """Return the request with the second of each pair in place of the first, which is `owner` or a part of it."""
    documents, by_id = request.manifests.documents.documents, {id(old): new for old, new in changes if old is not None}
    return request.with_documents(
        [each._replace(value=_swap(owner, by_id)) if each.value is owner else each for each in documents]
    )


def with_edits(request: Request, edits: Iterable[tuple[Subject, Mapping[str, Any]]]) -> Request:
    """Return the request with changed fields in the manifests of these objects."""
    changes: dict[object, dict[str, Any]] = {}
    for subject, fields in edits:
        changes.setdefault(document_key(subject), {}).update(fields)
    documents = [
        each._replace(value=with_changes(each.value, own)) if (own := changes.get(document_key(each))) else each
        for each in request.manifests.documents.documents
    ]
    return request.with_documents(documents)


def _swap(value: Any, by_id: Mapping[int, Object]) -> Any:
    if id(value) in by_id:
        return by_id[id(value)]
    if isinstance(value, dict):
        return {name: _swap(each, by_id) for name, each in value.items()}
    return [_swap(each, by_id) for each in value] if isinstance(value, list) else value


def node_models(request: Request, result: GateResult) -> NodeModels:
    """Return the nodes of the cluster as models for new ones, on which the DaemonSets of the release run, too."""
    daemon_sets = (each for each in result.workloads if each.subject.kind == "DaemonSet" and each.placements)
    daemons = [(each.placements[0].pod_info, each.template.spec.get("affinity")) for each in daemon_sets]
    unpinned = [replace(pod, spec={**pod.spec, "affinity": affinity}) for pod, affinity in daemons]
    return NodeModels(request.snapshot, request.manifests.gates, unpinned)


def lacking_room(workloads: Iterable[WorkloadReport]) -> dict[Subject, list[WorkloadReport]]:
    """Return the templates of each object whose pods get no node, or else lose theirs, or else all with pods."""
    by_subject: dict[Subject, dict[str, WorkloadReport]] = {}
    for workload in workloads:
        if workload.placements:
            by_subject.setdefault(workload.subject, {})[workload.template.path] = workload
    return {
        subject: [each for each in own.values() if any(pod.message for pod in each.placements)]
        or [each for each in own.values() if each.failed_losses]
        or list(own.values())
        for subject, own in by_subject.items()
    }


def demand_of(workload: WorkloadReport) -> Demand | None:
    """Return what a workload needs from new nodes, or None if it is invalid or bound to the existing ones."""
    if workload.errors or not workload.placements:
        return None
    if workload.subject.kind == "DaemonSet" or workload.placements[0].pod_info.node_name:
        return None
    pending = sum(each.schedulable == NO for each in workload.placements)
    displaced = max((len(loss.unplaced) for loss in workload.failed_losses), default=0)
    pods = max(workload.template.replicas or 0, len(workload.placements)) + displaced + 1  # One more for a rollout.
    return Demand(workload.placements[0].pod_info, max(1, pending + displaced), pods)


def with_moved_pods(request: Request, targets: Mapping[Pod, str]) -> Request:
    """Return the request with these pods of the cluster on other nodes."""
    nodes = {(pod.namespace, pod.name): node for pod, node in targets.items()}
    snapshot = request.snapshot.copy()
    pods = snapshot.of("Pod")
    for index, pod in enumerate(pods):
        if node := nodes.get(namespaced_name(pod)):
            pods[index] = patched(pod, ("spec", "nodeName"), node)
    return request._replace(cluster=request.cluster and request.cluster._replace(snapshot=snapshot))
