# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workloads of a cluster that run, but whose next pod the API server would reject.

Admission checks a pod only when it is created. A LimitRange, quota, class or policy that came later shows its effect
when a pod is lost, often during a drain. The lint rules for new manifests decide here, too.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from itertools import chain
from typing import NamedTuple, Optional

from ..api.cel import NO_RUNTIME, Evaluate, no_runtime
from ..api.documents import Document
from ..api.findings import ERROR
from ..api.objects import Object, field_at, mapping
from ..api.quantity import ZERO, total
from ..api.versions import FeatureGates
from ..api.workloads import WorkloadKey
from ..scheduling.cluster.owners import owners_of
from ..scheduling.cluster.pod import is_terminal
from ..scheduling.cluster.snapshot import Snapshot, namespaced_name
from ..scheduling.simulation.forecasts import Forecast
from .engine import to_finding
from .framework.context import CheckContext
from .framework.objects import Workload, catalog_of
from .rules import (
    limit_range_refuses,
    pod_security,
    priority_class_conflict,
    priority_class_missing,
    quota_needs_amounts,
    runtime_class_conflict,
    runtime_class_missing,
    service_account_missing,
)
from .support.quotas import PodEvaluator, quotas

# Each rule with the kind of object that makes it reject a pod.
_RULES = (
    (limit_range_refuses.RULE, "LimitRange"),
    (pod_security.RULE, "Namespace"),
    (priority_class_conflict.RULE, "PriorityClass"),
    (priority_class_missing.RULE, "PriorityClass"),
    (quota_needs_amounts.RULE, "ResourceQuota"),
    (runtime_class_conflict.RULE, "RuntimeClass"),
    (runtime_class_missing.RULE, "RuntimeClass"),
    (service_account_missing.RULE, "ServiceAccount"),
)
_API_VERSIONS = {"CronJob": "batch/v1", "DaemonSet": "apps/v1", "Deployment": "apps/v1", "StatefulSet": "apps/v1"}
_SET_LATER = ("ephemeralContainers", "nodeName", "overhead", "preemptionPolicy", "priority")


class Irreplaceable(NamedTuple):
    """A workload, the kind of object that rejects its next pod, and the reason."""

    workload: WorkloadKey
    cause: str
    message: str


class Admitted(NamedTuple):
    """What certainly rejects the pods of a template, if anything does, and otherwise the policies that may."""

    rejection: str = ""
    doubts: Sequence[str] = ()


def irreplaceable_workloads(
    snapshot: Snapshot,
    gates: FeatureGates,
    evaluate: Evaluate = no_runtime,
    namespaces: Optional[Container[str]] = None,
) -> list[Irreplaceable]:
    """Return what certainly rejects the next pod of a running workload or a CronJob, by default in all namespaces.

    `evaluate` runs CEL. A policy that reads a field which snapshots omit, such as a probe, decides nothing.
    """
    return _irreplaceable(dict(_manifests(snapshot, namespaces)), snapshot, gates, evaluate, counts_pods=True)


def rejected_successors(
    snapshot: Snapshot, gates: FeatureGates, evaluate: Evaluate, namespaces: Optional[Container[str]] = None
) -> dict[WorkloadKey, str]:
    """Return why admission rejects the next pod of each controller that has pods, also of a Job.

    Whether a quota is full depends on the moment, so the simulation decides that.
    """
    manifests = dict(_manifests(snapshot, namespaces, with_jobs=True))
    found = _irreplaceable(manifests, snapshot, gates, evaluate, counts_pods=False)
    return {entry.workload: entry.message for entry in reversed(found)}


def successors_with_cel_rules(snapshot: Snapshot, gates: FeatureGates) -> list[WorkloadKey]:
    """Return the controllers of `rejected_successors` whose next pod cannot be checked without the CEL runtime."""
    from .support.admission import run_admission  # Most runs need not load it.

    manifests = dict(_manifests(snapshot, None, with_jobs=True))
    unchecked = run_admission(stored_context(manifests.values(), snapshot, gates)).unchecked
    targets = (each.target for each in unchecked if each.reason == NO_RUNTIME)
    numbers = {target.owner.subject.document for target in targets if isinstance(target, Workload)}
    return [key for number, key in enumerate(manifests, start=1) if number in numbers]


def _irreplaceable(
    manifests: Mapping[WorkloadKey, Object],
    snapshot: Snapshot,
    gates: FeatureGates,
    evaluate: Evaluate,
    counts_pods: bool,
) -> list[Irreplaceable]:
    keys = list(manifests)
    context = stored_context(manifests.values(), snapshot, gates, evaluate)
    rejected = (*_rejected(context), *(_over_quota(context) if counts_pods else ()), *_denied(context))
    return [Irreplaceable(keys[each.owner.subject.document - 1], cause, message) for each, cause, message in rejected]


def admit(manifest: Object, snapshot: Snapshot, gates: FeatureGates, evaluate: Evaluate) -> Admitted:
    """Return what admission does with the pods of one changed workload of a snapshot."""
    context = stored_context([manifest], snapshot, gates, evaluate)
    rejection = next((message for _workload, _cause, message in chain(_rejected(context), _denied(context))), "")
    if rejection or not context.existing("ValidatingAdmissionPolicy"):
        return Admitted(rejection)
    from .support.admission import POLICY, run_admission  # Most runs need not load it.

    violations, unchecked = run_admission(context)
    doubts = [
        f"{POLICY} '{each.policy}' denies the pods if {' and '.join(each.doubts)}: {each.message}"
        for each in violations
        if each.denies and isinstance(each.target, Workload)
    ]
    doubts += [
        f"{each.source} was not evaluated: {each.reason}"
        for each in unchecked
        if each.source.startswith(POLICY) and isinstance(each.target, Workload)
    ]
    return Admitted("", list(dict.fromkeys(doubts)))


def stored_context(
    manifests: Iterable[Object],
    snapshot: Snapshot,
    gates: FeatureGates,
    evaluate: Evaluate = no_runtime,
    forecasts: Optional[Mapping[WorkloadKey, Forecast]] = None,
) -> CheckContext:
    """Return the context in which the rules see objects of a snapshot as if they were the manifests of a release."""
    documents = [Document(value, "", number, None) for number, value in enumerate(manifests, start=1)]
    catalog = catalog_of((), snapshot, gates, evaluate)
    return CheckContext(
        documents, snapshot, gates, template_paths={}, forecasts=forecasts, catalog=catalog, is_pruned=True
    )


def template_of(pod: Object) -> Object:
    """Return a pod template with the labels and the spec of a Pod, without what the cluster has set later."""
    spec = {field: value for field, value in mapping(pod.get("spec")).items() if field not in _SET_LATER}
    return {"metadata": {"labels": mapping(field_at(pod, "metadata.labels"))}, "spec": spec}


def stand_in(namespace: str, name: str, template: Object) -> Object:
    """Return a workload that creates pods from a template, in place of a controller that the snapshot lacks."""
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": metadata, "spec": {"template": template}}


def _rejected(context: CheckContext) -> Iterator[tuple[Workload, str, str]]:
    for rule, cause in _RULES:
        for diagnostic in rule.check(context):
            finding = to_finding(rule, diagnostic)
            if finding.severity == ERROR and isinstance(diagnostic.target, Workload):
                yield diagnostic.target, cause, finding.message


def _manifests(
    snapshot: Snapshot, namespaces: Optional[Container[str]], with_jobs: bool = False
) -> Iterator[tuple[WorkloadKey, Object]]:
    """Yield the stored workload for each controller that has pods. If its template is unknown, a pod stands in."""
    stored = {(kind, *namespaced_name(value)): value for kind in _API_VERSIONS for value in snapshot.of(kind)}
    pods: dict[WorkloadKey, Object] = {key: {} for key in stored if key[0] == "CronJob"}
    for pod in snapshot.of("Pod"):
        owners = list(owners_of(pod))
        if owners and owners[0][0] not in ("Job", "Node") and not is_terminal(pod):
            known = [owner for owner in owners if owner in stored or owner[0] == "Deployment"]
            pods.setdefault((known or owners)[0], pod)
        elif with_jobs and owners and owners[0][0] == "Job" and not is_terminal(pod):
            pods.setdefault(owners[0], pod)
    for key, pod in pods.items():
        kind, namespace, name = key
        if namespaces is not None and namespace not in namespaces:
            continue
        metadata = {"name": name, "namespace": namespace}
        if key in stored and (not pod or field_at(stored[key], "spec.template")):
            yield key, {**stored[key], "apiVersion": _API_VERSIONS[kind], "metadata": metadata}
        else:
            yield key, stand_in(namespace, name, template_of(pod))


def _over_quota(context: CheckContext) -> Iterator[tuple[Workload, str, str]]:
    """A lost pod frees its share and its replacement takes it again, so that fails if the pods exceed the quota."""
    evaluator = PodEvaluator(context)
    for quota in quotas(context):
        usages = list(evaluator.usages(quota))
        pods = evaluator.pods_by_namespace.get(quota.namespace, {}) if usages else {}
        amounts = list(evaluator.usage_of_pods(quota, pods.values()))
        used = {name: total(amount.get(name, ZERO) for amount in amounts) for name in quota.hard}
        for usage in usages:
            if exceeded := [name for name in usage.per_pod if used[name] > quota.hard[name]]:
                message = f"{quota.describe(exceeded[0])}, and the pods that exist use {used[exceeded[0]]}"
                yield usage.workload, "ResourceQuota", message


def _denied(context: CheckContext) -> Iterator[tuple[Workload, str, str]]:
    if not context.existing("ValidatingAdmissionPolicy"):
        return
    from .support.admission import POLICY, run_admission  # Most runs need not load it.

    for target, policy, binding, denies, message, doubts in run_admission(context).violations:
        if isinstance(target, Workload) and denies and not doubts:
            yield target, POLICY, f"{POLICY} '{policy}' with binding '{binding}' denies the pods: {message}"
