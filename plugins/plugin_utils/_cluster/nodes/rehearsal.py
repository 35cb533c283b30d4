# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearse the drains of upgrade, maintenance and remove_node on a snapshot of the live cluster.

The simulation predicts evictions and scheduling. Admission is not predicted: the API server has answered dry runs.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from ....module_utils._base.errors import Problem
from ....module_utils._base.log_text import excerpt
from ....module_utils._base.text import plural
from ....module_utils._drain.force import Force, force_hint, parse_force
from ....module_utils._drain.modeling import predict
from ....module_utils._drain.replacements import EXPECTED, DryRuns, losses
from ....module_utils._kube.api.findings import ERROR, WARNING, Finding, Subject
from ....module_utils._kube.api.versions import known_version, parse_feature_gates
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.scheduling.cluster.pod import unready_reason
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ....module_utils._kube.scheduling.results.scheduler import Scheduler
from ....module_utils._kube.scheduling.simulation.drains import (
    AffectedPod,
    Drain,
    Outcome,
    in_batches,
    largest_safe_batch,
    rehearse_drains,
)
from ....module_utils._kube.scheduling.simulation.successors import Owners, Reason
from ..._gate.checks.drains import drain_findings
from ..inventory.batches import host_batches, single_hosts
from ..inventory.findings import abbreviate

Objects = Sequence[Mapping[str, Any]]


class Rehearsal(NamedTuple):
    """The errors and warnings of the drains, and what else the plan shows of them."""

    findings: Sequence[Finding] = ()
    notes: Sequence[str] = ()

    @property
    def problems(self) -> list[Problem]:
        errors = (each for each in self.findings if each.severity == ERROR)
        return [Problem(each.object.title, each.message, f"{EXPECTED}; {each.fix}") for each in errors]

    @property
    def lines(self) -> list[str]:
        warnings = (each for each in self.findings if each.severity == WARNING)
        return [*(f"warning: {each.object.title}: {each.message} (fix: {each.fix})" for each in warnings), *self.notes]


def rehearse_rollout(
    objects: Objects, dry_runs: DryRuns, topology: Mapping[str, Any], nodes: Mapping[str, str]
) -> Rehearsal:
    """Rehearse drains in batches, after each of which its nodes return. `nodes` has the Node of each host, in order.

    `nodes` also lists the hosts without a Node, because they can end a batch.
    """
    return _rehearse(objects, topology, lambda scheduler, force: _rollout(scheduler, force, dry_runs, topology, nodes))


def _rollout(
    scheduler: Scheduler, force: Force, dry_runs: DryRuns, topology: Mapping[str, Any], nodes: Mapping[str, str]
) -> Rehearsal:
    known = {host: name for host, name in nodes.items() if name in scheduler.cluster.number}
    batches = [[known[host] for host in batch if host in known] for batch in host_batches(topology, nodes)]
    owners = Owners(scheduler.cluster)
    rehearse = partial(rehearse_drains, scheduler, owners=owners, spares_jobs=True)
    drains = rehearse(list(filter(None, batches)))
    others = [drain._replace(affected=[pod for pod in drain.affected if not _is_only_down(pod)]) for drain in drains]
    findings = _findings(scheduler, others, dry_runs, force, returns=True)
    rejected = {loss.workload for loss in losses(dry_runs, [drain.nodes for drain in drains]) if loss.blocks}
    notes = list(_downtimes(drains, rejected))
    workers = {known[host] for host in known.keys() - single_hosts(topology)}
    if len(workers) < 2:
        return Rehearsal(findings, notes)
    single = drains if len(drains) == len(known) else rehearse(in_batches([*known.values()], 1))
    of_workers = [drain for drain in single if drain.nodes[0] in workers]
    largest = largest_safe_batch(scheduler, of_workers, owners=owners, spares_jobs=True)
    return Rehearsal(findings, [*notes, f"largest safe kube_batch: {largest} of {plural(len(workers), 'worker node')}"])


def _is_only_down(pod: AffectedPod) -> bool:
    """Return whether a pod fits on no other node, and returns with its own."""
    return pod.outcome is Outcome.WAITS and pod.reason in (Reason.SUCCESSOR, Reason.UNSCHEDULABLE)


def _downtimes(drains: Sequence[Drain], rejected: Collection[WorkloadKey]) -> Iterator[str]:
    """Yield one line for the pods of a workload that are down during a turn. The `rejected` ones would not return."""
    for drain in drains:
        by_workload: dict[WorkloadKey, list[AffectedPod]] = {}
        for pod in filter(_is_only_down, drain.affected):
            if pod.workload not in rejected:
                by_workload.setdefault(pod.workload, []).append(pod)
        for (kind, namespace, name), pods in by_workload.items():
            names = list(dict.fromkeys(pod.name for pod in pods))
            down = f"{names[0]} is" if len(names) == 1 else f"{len(names)} pods are"
            cause = "no other node has the volume" if all(pod.volumes for pod in pods) else "no other node fits"
            # A tenant writes owner references, and no validation limits their characters.
            workload = f"{excerpt(kind, 63)} {namespace}/{excerpt(name, 253)}"
            yield f"{workload}: {down} down during the drain of {abbreviate(drain.nodes)}, because {cause}"


def rehearse_removal(
    objects: Objects,
    dry_runs: DryRuns,
    topology: Mapping[str, Any],
    drained: Sequence[str],
    released: Collection[str],
    refused_volumes: Collection[str] = (),
) -> Rehearsal:
    """Rehearse the drains of nodes that never return. The pods of the `released` nodes compete for the room.

    `lost_volumes` checks the volumes, and a pod that lacks one of the `refused_volumes` gets no second error.
    """

    def is_new(pod: AffectedPod) -> bool:
        return pod.outcome is not Outcome.ABANDONED and set(refused_volumes).isdisjoint(pod.volumes)

    def removal(scheduler: Scheduler, force: Force) -> Rehearsal:
        drains = rehearse_drains(scheduler, in_batches(drained, 1), returns=False, spares_jobs=True, released=released)
        drains = [drain._replace(affected=list(filter(is_new, drain.affected))) for drain in drains]
        return Rehearsal(_findings(scheduler, drains, dry_runs, force, returns=False))

    return _rehearse(objects, topology, removal)


def _rehearse(
    objects: Objects, topology: Mapping[str, Any], drain: Callable[[Scheduler, Force], Rehearsal]
) -> Rehearsal:
    """The inventory can be ahead of the cluster, so the version of the snapshot wins."""
    gates = parse_feature_gates(known_version(Snapshot(objects).version or topology["version"])[0], None)
    requested = parse_force(topology["drain_force"])
    force = requested.with_dependents(objects)
    rehearsal, omissions = predict(objects, gates, lambda kept: drain(Scheduler(Snapshot(kept), (), gates), force))
    unused = [
        f"warning: kube_drain_force: {entry} has no pods, so it forces nothing (fix: check the spelling)"
        for entry in requested.entries_without_pods(objects)
    ]
    return Rehearsal([*(omission.finding for omission in omissions), *rehearsal.findings], [*rehearsal.notes, *unused])


def _findings(
    scheduler: Scheduler, drains: Sequence[Drain], dry_runs: DryRuns, force: Force, returns: bool
) -> list[Finding]:
    found = list(_scheduling_findings(scheduler.cluster.snapshot, drains, returns))
    for loss in losses(dry_runs, [drain.nodes for drain in drains]):
        kind, namespace, name = loss.workload
        severity = ERROR if loss.blocks else WARNING
        found.append(Finding("drain-loses-pod", severity, Subject(kind, "", namespace, name), loss.message, loss.fix))
    findings = []
    for finding in found:
        kind, namespace, name = finding.object.kind, finding.object.namespace, finding.object.name
        blocks = finding.severity == ERROR and not force.covers((kind, namespace, name))
        fix = "check that yourself" if finding.rule == "unknown" else finding.fix
        # A tenant writes owner references, and no validation limits their characters.
        subject = finding.object._replace(kind=excerpt(kind, 63), name=excerpt(name, 253))
        safe = finding._replace(object=subject, message=excerpt(finding.message))
        findings.append(
            safe._replace(
                severity=ERROR if blocks else WARNING, fix=f"{fix}; {force_hint(namespace)}" if blocks else fix
            )
        )
    return findings


def _scheduling_findings(snapshot: Snapshot, drains: Sequence[Drain], returns: bool) -> Iterator[Finding]:
    """A pod that is not ready now is no loss if it stays Pending, unless it leaves a local volume behind.

    remove_node deletes a Node only after its workloads have recovered, so it waits in vain for a pod that needs that.
    """
    unready = {namespaced_name(pod) for pod in snapshot.of("Pod") if unready_reason(pod)}
    for drain in drains:
        broken: list[AffectedPod] = []
        late: list[AffectedPod] = []
        others: list[AffectedPod] = []
        for pod in drain.affected:
            if (
                pod.outcome is Outcome.WAITS
                and pod.reason is Reason.NODE_DELETION
                and (pod.workload[1], pod.name) not in unready
            ):
                late.append(pod)
                continue
            is_broken = pod.outcome is Outcome.STUCK and not pod.volumes and (pod.workload[1], pod.name) in unready
            (broken if is_broken else others).append(pod)
        yield from drain_findings(drain._replace(affected=others), returns)
        for finding in drain_findings(drain._replace(affected=late), returns):
            yield finding._replace(severity=ERROR, fix="give its spread constraint nodeTaintsPolicy: Honor")
        for finding in drain_findings(drain._replace(affected=broken), returns):
            yield finding._replace(severity=WARNING, message=f"{finding.message} (not ready even now)")
