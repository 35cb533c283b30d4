# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Group equal findings, and rank the groups for a report that has room for only a few."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable

from ....module_utils._kube.api.findings import SEVERITIES, Finding


def statement(finding: Finding) -> str:
    """Return the message without the field path that the API server puts before it."""
    return finding.message.removeprefix(f"{finding.field}: ")


def short_field(finding: Finding) -> str:
    """Return the field without the path to its pod spec."""
    return re.sub(r"^spec\.(jobTemplate\.spec\.)?template\.spec\.", "", finding.field)


def urgency(finding: Finding) -> tuple[bool, int]:
    """Return a sort key: errors, warnings, notes, then waived findings."""
    return finding.is_waived, SEVERITIES.index(finding.severity)


def ranked_groups(findings: Iterable[Finding]) -> list[list[Finding]]:
    """Return the groups of findings that differ only in their place, the most urgent first.

    Within a severity the rules take turns, so that a rule with many messages does not hide the others.
    """
    groups: dict[object, list[Finding]] = {}
    for finding in findings:
        # A message such as "Required value" has a different meaning for each field name.
        name = finding.field.rpartition(".")[2].partition("[")[0]
        groups.setdefault(
            (finding.severity, finding.rule, name, statement(finding), finding.fix, finding.waived), []
        ).append(finding)
    turns: Counter[object] = Counter()

    def rank(group: list[Finding]) -> tuple[tuple[bool, int], int]:
        key = urgency(group[0]), group[0].rule
        turns[key] += 1
        return key[0], turns[key]

    return sorted(groups.values(), key=rank)
