# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Findings for unreadable documents and for pods that cannot be scheduled."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ...module_utils._kube.api.findings import BLOCKED, ERROR, FRAGILE, IMPOSSIBLE, NOTE, Finding, Subject
from ...module_utils._kube.results.schedule import UNKNOWN, YES, Placement
from ...module_utils._kube.results.workload import WorkloadReport

# What these plugins reject does not depend on the other pods in the cluster.
_NODE_SELECTION_PLUGINS = {"NodeAffinity", "NodeName"}


def unreadable_finding(entry: Mapping[str, Any]) -> Finding:
    """Return the error for a document that the loader cannot read."""
    return Finding("unreadable", ERROR, Subject.from_object({}, entry), entry["message"], "Fix the document.")


def scheduling_findings(workloads: Iterable[WorkloadReport]) -> Iterator[Finding]:
    """Yield one finding for all pods of a workload that have the same problem."""
    groups: dict[object, tuple[WorkloadReport, list[Placement]]] = {}
    for workload in workloads:
        for placement in workload.placements:
            if placement.outcome != YES:
                # Duplicate manifests are one object for the API server, so they share the finding.
                api_object = workload.subject._replace(file="", document=1, line=None)
                key = api_object, workload.template.path, placement.outcome, placement.waiting
                groups.setdefault(key, (workload, []))[1].append(placement)
    for workload, (first, *others) in groups.values():
        finding = _finding(workload.subject, first)
        more = f" (and {len(others)} more of its pods)" if others else ""
        yield finding._replace(message=finding.message + more, field=workload.template.path)


def _finding(subject: Subject, placement: Placement) -> Finding:
    if placement.waiting:
        return Finding("waiting", NOTE, subject, placement.waiting)
    if placement.outcome == UNKNOWN:
        message = f"not known without {', '.join(placement.missing)}"
        return Finding("unknown", NOTE, subject, message, "Add it to the snapshot, or use the live cluster.")
    fix = "; or ".join(suggestion.text for suggestion in placement.suggestions)
    if placement.preemption:
        return Finding.from_certainty("preempts", FRAGILE, subject, placement.message, fix)
    plugins = {detail.plugin for detail in placement.details.values()}
    certainty = IMPOSSIBLE if plugins and plugins <= _NODE_SELECTION_PLUGINS else BLOCKED
    return Finding.from_certainty("unschedulable", certainty, subject, placement.message, fix)
