# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""GitLab's Code Quality report, a subset of the Code Climate format.

Source: GitLab 18, "Code Quality report format".
"""

from __future__ import annotations

import hashlib
import json
import os
from collections import Counter

from ....module_utils._base.log_text import safe_json
from ....module_utils._kube.api.findings import ERROR, NOTE, WARNING, Finding
from ....module_utils._kube.results.gate import GateResult
from ..policy.model import NOT_BUILT, NOT_CHECKED
from .releases import by_source_line
from .wording import for_reviewers, one_paragraph, rendered_note

_SEVERITIES = {ERROR: "blocker", WARNING: "minor", NOTE: "info"}


def render(result: GateResult) -> str:
    """Return an issue for each finding, also for a waived one. That of an unchecked release is `major`."""
    issues = []
    seen: Counter[object] = Counter()
    unchecked = {release.name for release in result.unchecked}
    gaps = [finding for finding in result.known_findings if _is_gap(finding, unchecked)]
    for original, releases in by_source_line([*result.findings, *gaps]).items():
        finding, is_gap = for_reviewers(original), _is_gap(original, unchecked)
        file, line = result.place_of(original)
        path = os.path.normpath(file)  # GitLab does not find a path that starts with "./".
        # GitLab shows one issue per fingerprint. Without the line, it survives edits elsewhere in the file.
        identity = finding.rule, finding.object.title, path, finding.field
        seen[identity] += 1
        text = one_paragraph(finding, releases) + rendered_note(result, original)
        issue = {
            "type": "issue",
            "check_name": finding.rule,
            "description": ("incomplete: " if is_gap else "") + text,
            "severity": "major" if is_gap else _SEVERITIES[finding.severity],
            "fingerprint": hashlib.sha256(json.dumps([*identity, seen[identity]]).encode()).hexdigest()[:32],
            "location": {"path": path, "lines": {"begin": line or 1}},
        }
        issues.append(issue)
    return safe_json(json.dumps(issues, indent=2, ensure_ascii=False)) + "\n"


def _is_gap(finding: Finding, unchecked: set[str]) -> bool:
    is_unanswered = finding.is_gap and not finding.is_waived
    if is_unanswered or finding.is_skipped_check:
        return True
    return finding.rule in (NOT_BUILT, NOT_CHECKED) and finding.release in unchecked
