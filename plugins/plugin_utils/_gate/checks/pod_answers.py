# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Report the dry runs of pods: what admission has changed, and why the API server was not asked."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ....module_utils._kube.api.findings import ERROR, NOTE, WARNING, Finding, Subject
from ....module_utils._kube.resources.guarantee import FieldChange
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.qos import QosResult

# Each of these rules explains a denial in the words of the API server, and has a better fix.
_EXPLAINING_RULES = {
    "generated-name-invalid": r"Invalid value",
    "generated-pod-invalid": r"(Invalid|Duplicate|Required) value|Forbidden: ",
    "limit-range-refuses": r"usage per \S+ is |request ratio per |must be less than or equal to \S+ limit",
    "pod-security": r"violates PodSecurity ",
    "priority-class-conflict": r"priority admission controller",
    "quota-needs-amounts": r"failed quota: ",
    "runtime-class-conflict": r"conflict: runtimeClass|Overhead",
}


def with_pod_answers(result: GateResult) -> GateResult:
    """Add the notes about the dry runs of pods, and drop each denial that another finding explains."""
    denials = {each.subject: each.answer.denial for each in result.workloads if each.answer and each.answer.denial}
    explained: set[tuple[Subject, str]] = set()
    for finding in result.findings:
        pattern, denial = _EXPLAINING_RULES.get(finding.rule), denials.get(finding.object, "")
        if pattern and re.search(pattern, denial) and "denied " not in denial:
            explained.update((finding.object, severity) for severity in (finding.severity, WARNING))

    def is_explained(finding: Finding) -> bool:
        is_denial = finding.rule == "admission-denied" and (finding.object, finding.severity) in explained
        return is_denial and denials[finding.object].rstrip(".") in finding.message

    return result._replace(findings=[*(each for each in result.findings if not is_explained(each)), *_notes(result)])


def with_written_paths(written: QosResult, admitted: QosResult) -> QosResult:
    """Return the QoS of the admitted pod with the paths of the manifest. An added container has that of its list."""
    own = {container.name: container.path for container in written.containers}
    paths = {each.path: own.get(each.name) or each.path.rpartition("[")[0] for each in admitted.containers}
    containers = [container._replace(path=paths[container.path]) for container in admitted.containers]
    added = tuple(f"{path}." for path in paths if paths[path] not in own.values())
    if any(change.field.startswith(added) for change in admitted.to_guaranteed):  # No change of the manifest helps.
        admitted = admitted._replace(to_guaranteed=[], more_requests={}, by_lower_limits=())

    def as_written(change: FieldChange) -> FieldChange:
        path, separator, rest = change.field.partition(".resources.")
        return change._replace(field=paths.get(path, path) + separator + rest)

    raised, lowered = (list(map(as_written, each)) for each in (admitted.to_guaranteed, admitted.by_lower_limits))
    return admitted._replace(containers=containers, to_guaranteed=raised, by_lower_limits=lowered)


def _notes(result: GateResult) -> Iterator[Finding]:
    """With an error, it does not matter that a pod was not sent."""
    rejected = {finding.object for finding in result.findings if finding.severity == ERROR}
    for workload in result.workloads:
        answer, field = workload.answer, workload.template.path
        if answer and answer.changes:
            qos = f"; the pods are {workload.qos.qos_class}" if workload.qos else ""
            message = f"admission {', '.join(answer.changes)}{qos}"
            yield Finding("pod-changed", NOTE, workload.subject, message, field=workload.template.spec_path)
        elif answer and answer.not_asked and workload.subject not in rejected:
            message = f"the API server was not asked about its pods: {answer.not_asked}"
            yield Finding("not-asked", NOTE, workload.subject, message, field=field)
