# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One cause, one finding: where a simulation and a lint rule find the same problem, keep the more helpful one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from ....module_utils._kube.api.findings import BLOCKED, ERROR, IMPOSSIBLE, Finding, Subject
from ....module_utils._kube.lint.engine import to_finding
from ....module_utils._kube.lint.support.rollouts import RAISE_QUOTA, quota_fix, strategy_field
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.schedule import NO
from ....module_utils._kube.results.workload import WorkloadReport
from ....module_utils._kube.scheduling.results.startup import KUBELET
from ....module_utils._kube.scheduling.simulation.rollouts import RolloutResult
from ..request.findings import MISSING_NODES, scheduling_findings

_PRE_FILTER = ""  # rejects a pod without looking at the nodes
# An error of the rule explains why these plugins reject the pod.
_EXPLAINED_PLUGINS = {
    "affinity-selects-nothing": {"InterPodAffinity"},
    "claim-missing": {_PRE_FILTER, KUBELET},
    "claim-never-binds": {_PRE_FILTER, KUBELET},
    "claim-of-one-node": {"VolumeBinding", "VolumeRestrictions"},
    "claim-shared": {"VolumeBinding", "VolumeRestrictions"},
    "host-port-conflict": {"NodePorts"},
    "kubelet-rejects-pod": {KUBELET},
    "node-name-beside-selection": {_PRE_FILTER, "NodeAffinity", "NodeName"},
    "node-selection-contradiction": {_PRE_FILTER, "NodeAffinity"},
    "ordinal-waits-for-later": {"InterPodAffinity"},
}
_ONE_PER_DOMAIN_PLUGINS = {"InterPodAffinity", "NodePorts"}
_HOST_PORT_ERRORS = {"host-port-conflict", "replicas-exceed-domains", "rollout-needs-free-domain", "rollout-stuck"}
# These rules take a node label for a real one, which only lacks nodes.
_TRUST_THE_LABEL = MISSING_NODES | {"rollout-needs-free-domain"}
_EXPLAINS_ROLLOUT = {"claim-of-one-node", "rollout-needs-free-domain"}
_REJECTS_ANY_POD = {"quota-exceeded", "quota-needs-amounts"}
_EXPLAINS_REJECTION = {*_REJECTS_ANY_POD, "rollout-exceeds-quota"}


def with_causes(result: GateResult, lint: Sequence[Finding]) -> GateResult:
    """Add the findings of scheduling and of the lint rules, and set `can_start` of each workload."""
    errors: dict[Subject, list[Finding]] = defaultdict(list)
    for finding in lint:
        if finding.severity == ERROR:
            errors[finding.object].append(finding)
    workloads, redundant = [], set()
    for workload in result.workloads:
        own = errors[workload.subject]
        workloads.append(workload._replace(can_start=all(each.certainty != IMPOSSIBLE for each in own)))
        redundant |= {(workload.subject, rule) for rule in _redundant_rules(workload, {each.rule for each in own})}
    for finding in lint:
        if finding.rule == "scheduler-missing":
            redundant |= {(finding.object, "unknown"), (finding.object, "waiting")}
        if finding.rule in _REJECTS_ANY_POD:
            redundant.add((finding.object, "rollout-exceeds-quota"))
    rejections = _rejection_findings(workloads, result.rollouts, lint)
    findings = [*scheduling_findings(workloads, result.rollouts), *lint]
    traps = {to_finding(rule, found): rule.id for each in result.objects for rule, found in each.warnings if rule.group}
    kept = [each for each in findings if (each.object, traps.get(each, each.rule)) not in redundant]
    kept = _without_follow_ups([*result.findings, *kept, *rejections], traps)
    return result._replace(workloads=workloads, findings=kept)


def _rejection_findings(
    workloads: Iterable[WorkloadReport], rollouts: Iterable[RolloutResult], lint: Iterable[Finding]
) -> Iterator[Finding]:
    """Yield one error for each namespace in which the simulated release stops at a quota, unless a rule says why."""
    explained = set()
    for finding in lint:
        if finding.severity == ERROR and finding.rule in _EXPLAINS_REJECTION:
            explained.add(finding.object.namespace)
    by_namespace: dict[str, dict[str, WorkloadReport]] = {}
    for workload in workloads:
        if not workload.forecast.rejection or workload.subject.namespace in explained:
            continue
        kind, namespace, name = workload.template.key
        if kind == "Pod":
            message = f"the API server rejects it while the old pods still run: {workload.forecast.rejection}"
            fix = "raise the quota, or create the Pod after the other workloads have rolled out"
            yield Finding.from_certainty("quota-exceeded", BLOCKED, workload.subject, message, fix, "spec.containers")
        else:
            by_namespace.setdefault(namespace, {})[f"{kind} {name}"] = workload
    limits = {rollout.template.key: rollout.limits for rollout in rollouts}
    for by_title in by_namespace.values():
        (_title, first), *others = by_title.items()
        message = f"the rollout hangs, because its next pod is rejected: {first.forecast.rejection}"
        if others:
            message += f". It also stops {others[0][0]}" + (f" and {len(others) - 1} more" if others[1:] else "")
        key, fix, field = first.template.key, RAISE_QUOTA, first.template.path
        if key in limits and limits[key].surge and first.forecast.rolls_out:
            fix, field = quota_fix(key[0], limits[key]), strategy_field(key[0])
        yield Finding.from_certainty("rollout-exceeds-quota", BLOCKED, first.subject, message, fix, field)


def _without_follow_ups(findings: Sequence[Finding], traps: Mapping[Finding, str]) -> list[Finding]:
    """Drop the findings that disappear when another finding of the same object is fixed."""
    invalid = {(each.object, each.field) for each in findings if each.rule == "invalid"}
    never_starts = {(each.object, each.field) for each in findings if each.rule == "container-never-starts"}
    rejected = (each for each in findings if each.rule == "apply-rejects-value")
    duplicates = {(each.object, each.field + key) for each in rejected for key in ("", ".ip", ".name")}
    repeated = never_starts | duplicates
    with_host_port = {each.object for each in findings if traps.get(each) == "host-port"}
    misspelled = {(each.object, each.field) for each in findings if each.rule == "node-label-misspelled"}

    def follows(each: Finding) -> bool:
        trusts_label = each.rule in _TRUST_THE_LABEL and each.severity != ERROR
        if trusts_label and any(subject == each.object and key.startswith(each.field) for subject, key in misspelled):
            return True
        if each.rule == "rollout-needs-free-domain" and each.field.endswith(".containers"):
            return each.object in with_host_port
        if each.rule == "api-warning" and (each.object, each.field) in repeated:  # The error has the same cause.
            return True
        return each.rule != "invalid" and (each.object, each.field) in invalid

    return [each for each in findings if not follows(each)]


def _redundant_rules(workload: WorkloadReport, errors: set[str]) -> Iterator[str]:
    pending = [each for each in workload.placements if each.outcome == NO and not each.preemption]
    if pending or errors & _EXPLAINS_ROLLOUT:
        yield "rollout-stuck"
    plugins = [{detail.plugin for detail in each.details.values()} or {_PRE_FILTER} for each in pending]
    if any("NodePorts" in each for each in plugins) or errors & _HOST_PORT_ERRORS:
        yield "host-port"
    if pending:
        yield "node-name"
    if pending and not workload.template.spec.get("nodeName"):
        yield "pod-status"
    explained = {plugin for rule in errors for plugin in _EXPLAINED_PLUGINS.get(rule, ())}
    if plugins and all(each & explained for each in plugins):
        yield "unschedulable"
    elif any(each & _ONE_PER_DOMAIN_PLUGINS for each in plugins):
        yield "replicas-exceed-domains"
