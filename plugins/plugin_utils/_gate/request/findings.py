# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Findings for unreadable documents and for pods that cannot be scheduled."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ....module_utils._base.text import plural
from ....module_utils._kube.api.documents import Document, DuplicateKey
from ....module_utils._kube.api.findings import BLOCKED, ERROR, FRAGILE, IMPOSSIBLE, NO_NODE, NOTE, Finding, Subject
from ....module_utils._kube.api.workloads import JOB_KINDS
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.schedule import NO, UNKNOWN, YES, Placement
from ....module_utils._kube.results.workload import WorkloadReport, subject_of
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.simulation.gangs import ENDING_PODS, NO_ROOM, ORDER, QUEUE, GangStart
from ....module_utils._kube.scheduling.simulation.rollouts import RolloutResult
from ..policy.model import POLICY_PREFIX, SEPARATES

# What these plugins reject does not depend on the other pods in the cluster.
_NODE_SELECTION_PLUGINS = {"NodeAffinity", "NodeName"}
MAX_NAMED_KEYS = MAX_NAMED_PODS = 5

LACK_OF_ROOM = {
    "autoscaler-exceeds-capacity": "at maxReplicas, some pods need",
    "autoscaler-exceeds-domains": "at maxReplicas, some pods need",
    "loss-not-survived": "after a loss of nodes, some pods need",
    "replicas-exceed-domains": "some pods need",
    "rollout-needs-free-domain": "a rollout needs",
    "rollout-stuck": "a rollout needs",
    "unschedulable": "some pods need",
}
"""The rules whose findings more nodes can resolve, each with the start of a sentence that ends with "a new node"."""
_SIMULATED = ("loss-not-survived", "preempts", "replicas-exceed-domains", "rollout-stuck", "unschedulable")
MISSING_NODES = frozenset(
    ["label-not-set-by-kubelets", "preference-never-matches", "toleration-without-taint", "topology-key-without-node"]
)
"""The rules that report a setting for which the cluster has no node."""


def lacks_room(finding: Finding) -> bool:
    """Return whether a finding says that a simulation, also one for the policy, found no node for a pod."""
    has_no_node = finding.pending == NO_NODE if finding.rule.startswith(POLICY_PREFIX) else finding.rule in _SIMULATED
    is_of_cluster = finding.object.kind == "Node"  # A loss strands workloads that are not in the manifests.
    return has_no_node and not (finding.is_waived or is_of_cluster)


def stuck_with_room(result: GateResult) -> set[tuple[Subject, str]]:
    """Return the object and rule of each finding about a rollout that has room, and waits for something else."""
    blocked = {
        each.template.key for each in result.rollouts if each.attached_claim or each.unready_pods or each.dead_nodes
    }
    return {(each.subject, "rollout-stuck") for each in result.workloads if each.template.key in blocked}


def unreadable_finding(entry: Mapping[str, Any]) -> Finding:
    """Return the error for a document that the loader cannot read."""
    return Finding("unreadable", ERROR, Subject.from_object({}, entry), entry["message"], "Fix the document.")


def lost_value_findings(documents: Iterable[Document], namespace: str) -> Iterator[Finding]:
    """Yield an error for each key that an object has twice. kubectl takes the later value, and kustomize fails."""
    for document in documents:
        for duplicate in document.duplicate_keys:
            message = f"{duplicate}: the first value is lost{_lost_value(document, duplicate)}"
            fix = "merge the two, or remove one"
            yield Finding("unreadable", ERROR, subject_of(document, namespace), message, fix, duplicate.field)


def _lost_value(document: Document, duplicate: DuplicateKey) -> str:
    """A report hides the data of Secrets, and any text may be a password. So show only names and numbers."""
    lost = duplicate.lost
    if isinstance(lost, dict) and lost:
        return f", with {', '.join(list(lost)[:MAX_NAMED_KEYS])}"
    if isinstance(lost, list) and lost:
        return f", with {plural(len(lost), 'item')}"
    is_data = document.value["kind"] == "Secret" or duplicate.key == "value"
    return f", which is {json.dumps(lost)}" if isinstance(lost, int) and not is_data else ""


def scheduling_findings(workloads: Iterable[WorkloadReport], rollouts: Iterable[RolloutResult]) -> Iterator[Finding]:
    """Yield one finding for all pods of a workload that have the same problem."""
    surge_victims = {rollout.template.key: rollout.victims for rollout in rollouts}
    groups: dict[object, tuple[WorkloadReport, list[Placement]]] = {}
    jobs: dict[Subject, tuple[GangStart, list[WorkloadReport]]] = {}
    ignored: dict[Subject, str] = {}
    for workload in workloads:
        start, group = workload.forecast.start, workload.template.group
        if group and group.ignored and workload.placements:
            ignored[workload.subject] = group.ignored
        if start and (start.obstacle or start.fitting < start.total):
            jobs.setdefault(workload.subject, (start, []))[1].append(workload)
            continue
        if group and group.is_batch and any(each.template.replicas == 0 for each in workload.placements):
            continue  # These pods have completed, or never exist.
        victims = [pod for each in workload.placements if each.preemption for pod in each.preemption.victims]
        victims = victims or list(surge_victims.get(workload.template.key, ()))
        if victims := list({str(pod): pod for pod in (*workload.forecast.losses, *victims)}.values()):
            yield _preemption_finding(workload, victims)
        yield from _separation_findings(workload)
        for placement in workload.placements:
            if placement.outcome != YES and not (placement.preemption or placement.follows_pending):
                # Duplicate manifests are one object for the API server, so they share the finding.
                api_object = workload.subject._replace(file="", document=1, line=None)
                key = api_object, workload.template.path, placement.outcome, placement.waiting
                groups.setdefault(key, (workload, []))[1].append(placement)
    for workload, (first, *others) in groups.values():
        finding = _finding(workload, first)
        if first.outcome == NO and workload.running:
            message = f"{workload.running} of {len(workload.placements)} pods run; {first.pod}: {finding.message}"
        else:
            more = len(others) + sum(each.follows_pending for each in workload.placements)
            message = finding.message + (f" (and {more} more of its pods)" if more else "")
        if first.is_running:
            message = f"as soon as it needs a new pod: {message}"
        yield finding._replace(message=message, field=workload.template.path)
    yield from (_gang_finding(start, own) for start, own in jobs.values())
    for subject, annotation in ignored.items():
        message = f"the gate does not simulate {annotation}, so pods that fit may still stay Pending"
        yield Finding("unknown", NOTE, subject, message, "Check that each group of pods fits in a domain of its own.")


def _gang_finding(start: GangStart, workloads: Sequence[WorkloadReport]) -> Finding:
    """Return one finding for all templates of a job. It is an error only if waiting does not help."""
    needed = f"all {start.needed}" if start.needed == start.total else start.needed
    message = f"{start.fitting} of {plural(start.total, 'pod')} fit{'s' if start.total == 1 else ''}"
    if not start.obstacle:
        message = f"{'at most ' if start.is_bound else ''}{message}, and the job needs {start.needed} to start"
    elif start.fitting >= start.needed:
        message += ", but not those that the job needs to start"
    elif start.total > 1:
        message += f", and the job needs {needed} at once"
    message += {
        ORDER: "; they fit only if the scheduler takes the largest first",
        ENDING_PODS: f"; it waits for pods that will end: {_names(start.ahead)}",
        QUEUE: "; it stays suspended until its queue finds room",
    }.get(start.obstacle, "")
    pending = ((workload, each) for workload in workloads for each in workload.placements if each.is_pending)
    workload, first = next(pending, (workloads[0], None))
    if first:  # If some pods fit, the advice would name the job's own pods as the culprits.
        some_fit = any(each.node for each in workload.placements)
        message += f"; {first.pod}: {first.message.partition('. ')[0] if some_fit else first.message}"
    certainty, fix = BLOCKED if start.obstacle == NO_ROOM else FRAGILE, _fix(first) if first else ""
    return Finding.from_certainty("unschedulable", certainty, workload.subject, message, fix, workload.template.path)


def _finding(workload: WorkloadReport, placement: Placement) -> Finding:
    subject = workload.subject
    if placement.waiting:
        return Finding("waiting", NOTE, subject, placement.waiting)
    if placement.outcome == UNKNOWN:
        message = f"not known without {', '.join(placement.missing)}"
        if not workload.forecast.has_profile:
            fix = "If it is a profile of kube-scheduler, pass its configuration (scheduler_config)."
            return Finding("unknown", NOTE, subject, message, fix)
        return Finding("unknown", NOTE, subject, message, "Add it to the snapshot, or use the live cluster.")
    plugins = {detail.plugin for detail in placement.details.values()}
    certainty = IMPOSSIBLE if plugins and plugins <= _NODE_SELECTION_PLUGINS else BLOCKED
    takes_turns = subject.kind in JOB_KINDS and workload.running
    if takes_turns or workload.forecast.start or placement.is_running or placement.template.replicas == 0:
        certainty = FRAGILE
    resize = f" A pending resize of {_names(placement.resizing)} occupies room." if placement.resizing else ""
    fix = _fix(placement) or ("remove other pods, or add capacity" if "NodeResourcesFit" in plugins else "")
    return Finding.from_certainty("unschedulable", certainty, subject, placement.message + resize, fix)


def _preemption_finding(workload: WorkloadReport, victims: Sequence[Pod]) -> Finding:
    first = next((each for each in workload.placements if each.preemption), None)
    start = "it runs" if first else "its rollout finishes"
    if not (first or workload.forecast.rolls_out or workload.forecast.losses):
        start = "if this or a later release changes the pods, its rollout finishes"
    message = f"{start} only after the scheduler evicts {_names(victims)}"
    by_fate: dict[str, list[Pod]] = {}
    for victim in victims:
        if fate := workload.forecast.victims.get(str(victim)):
            by_fate.setdefault(fate, []).append(victim)
    for fate in sorted(by_fate, key=lambda fate: " runs on " in fate)[:MAX_NAMED_PODS]:  # The worst come first.
        message += f"; {_names(by_fate[fate])}: {fate}" if len(victims) > 1 else f"; {fate}"
    fix = (_fix(first) if first else "") or "add capacity"
    certainty = BLOCKED if workload.forecast.losses else FRAGILE
    return Finding.from_certainty("preempts", certainty, workload.subject, message, fix, workload.template.path)


def _separation_findings(workload: WorkloadReport) -> Iterator[Finding]:
    """Yield a warning for each workload whose pods require the nodes that this one leaves."""
    first = {each.workload: each for each in reversed(workload.forecast.separations)}
    for (kind, namespace, name), separation in sorted(first.items()):
        message = (
            f"the release moves its pods away from {kind} {namespace}/{name}, whose pod affinity requires them:"
            f" the pod {separation.pod} stays on {separation.node}"
        )
        if not separation.can_follow:
            fix = f"make room for {name} beside the new pods, or change its pod affinity; until then, do not restart it"
        elif kind in ("Deployment", "StatefulSet"):
            command = shlex.join(["kubectl", "rollout", "restart", f"{kind.lower()}/{name}", "-n", namespace])
            fix = f"after the rollout, run: {command}"
        else:
            fix = f"after the rollout, replace the pod {separation.pod}"
        yield Finding.from_certainty(SEPARATES, FRAGILE, workload.subject, message, fix, workload.template.path)


def _fix(placement: Placement) -> str:
    return "; or ".join(suggestion.text for suggestion in placement.suggestions)


def _names(pods: Sequence[Pod]) -> str:
    more = f" and {len(pods) - MAX_NAMED_PODS} more" if len(pods) > MAX_NAMED_PODS else ""
    return ", ".join(map(str, pods[:MAX_NAMED_PODS])) + more
