# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the reports say about a repository: each finding once for its source line, and the unchecked releases."""

from __future__ import annotations

import os
import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ....module_utils._base.text import plural
from ....module_utils._kube.api.findings import Finding
from ....module_utils._kube.results.gate import ReleaseResult
from ....module_utils._kube.results.workload import WorkloadReport
from ..policy.model import NEEDS_VALUES, NOT_BUILT
from .groups import statement

MAX_NAMED_RELEASES = 2


class UncheckedGroup(NamedTuple):
    """The releases that are not checked for the same kind of reason, and have the same fix."""

    reason: str
    fix: str
    releases: Sequence[ReleaseResult]


def by_source_line(findings: Iterable[Finding]) -> dict[Finding, list[str]]:
    """Return the first of the findings that several releases have for one line, with the names of these releases."""
    first: dict[object, Finding] = {}
    releases: dict[Finding, dict[str, None]] = defaultdict(dict)
    for finding in findings:
        subject = finding.object
        # The lines in plain files are looked up only for the findings that are shown.
        file, line = finding.source or (subject.file, subject.line or subject.document)
        place = os.path.normpath(file), line, finding.field
        fault = finding.rule, finding.severity, finding.waived, statement(finding)
        key = (place, fault) if finding.release and (line or finding.rule == NOT_BUILT) else finding
        releases[first.setdefault(key, finding)][finding.release] = None
    return {finding: list(names) for finding, names in releases.items()}


def unchecked_groups(releases: Iterable[ReleaseResult]) -> list[UncheckedGroup]:
    """Group releases by their reason up to its details, such as a URL. The largest group comes first."""
    by_reason = defaultdict(list)
    for release in releases:
        summary = release.not_checked.partition(": ")[0]
        by_reason[re.sub(r"^its (chart|dependency) \S+ is", r"a \1 is", summary), release.fix].append(release)
    groups = []
    for (summary, fix), members in by_reason.items():
        reason = members[0].not_checked
        if len({release.not_checked for release in members}) > 1:
            is_about_errors = summary == NEEDS_VALUES  # One of them may be a real one.
            reason = f"{reason} ({members[0].name}; -v shows the others)" if is_about_errors else summary
        groups.append(UncheckedGroup(reason, fix, members))
    return sorted(groups, key=lambda group: -len(group.releases))


def proposal(releases: Iterable[ReleaseResult]) -> list[str]:
    """Return the lines of `.kubectl-gate.yaml` with which these releases can be checked, if any."""
    by_key: dict[str, dict[str, None]] = defaultdict(dict)
    for release in releases:
        key = ""
        for line in release.proposal.splitlines():
            if line.startswith(" "):
                by_key[key][line] = None
            else:
                key = line
    return [line for key in sorted(by_key) for line in (key, *by_key[key])]


def repeats_workloads(workloads: Iterable[WorkloadReport]) -> bool:
    """Return whether two environments have a workload of the same name, and so go to different clusters."""
    environments: dict[str, str] = {}
    return any(
        environments.setdefault(workload.subject.title, workload.environment) != workload.environment
        for workload in workloads
    )


def some_names(names: Sequence[str]) -> str:
    """Return a text such as `24 releases: prod, staging and 22 more`."""
    more = f" and {len(names) - MAX_NAMED_RELEASES} more" if len(names) > MAX_NAMED_RELEASES else ""
    return f"{plural(len(names), 'release')}: {', '.join(names[:MAX_NAMED_RELEASES])}{more}"
