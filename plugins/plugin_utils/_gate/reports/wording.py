# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Phrases that several reports share."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from ....module_utils._base.text import plural
from ....module_utils._kube.api.findings import CEL, PODS, SEVERITIES, WARNING, Finding, Place
from ....module_utils._kube.results.gate import ABSENT, DrainSummary, Gap, GateResult, Summary
from .groups import statement
from .releases import some_names


def one_paragraph(finding: Finding, releases: Sequence[str] = ()) -> str:
    """Return the object, field, message and fix of a finding that some releases have, for a comment in a review."""
    text = ": ".join(filter(None, (finding.object.title, finding.field, statement(finding))))
    if len(releases) > 1:
        text += f" (in {some_names(releases)})"
    elif finding.release and finding.source:
        text += f" (release {finding.release})"
    return f"{text.removesuffix('.')}. Fix: {finding.fix}" if finding.fix else text


def shown_place(result: GateResult, finding: Finding) -> Place:
    """Return the place of a finding for a reader. Lines shift when Jinja renders a template, so its name says so."""
    file, line = result.place_of(finding)
    return Place(f"{file} (rendered text)" if line and file in result.rendered_files else file, line)


def rendered_note(result: GateResult, finding: Finding) -> str:
    """Return what a comment in a review adds if the line is not that of the file, or else ""."""
    file, line = result.place_of(finding)
    return f" (line {line} of the rendered text)" if line and file in result.rendered_files else ""


def finding_counts(summary: Summary) -> str:
    """Return a text such as `2 errors, 1 note, 1 waived`."""
    counts = zip((summary.errors, summary.warnings, summary.notes), SEVERITIES, strict=True)
    parts = [plural(count, severity) for count, severity in counts if count]
    if summary.waived:
        parts.append(f"{summary.waived} waived")
    return ", ".join(parts) or "no findings"


def drain_counts(drain: DrainSummary) -> str:
    """Return a text such as `drain of 2 nodes: 5 evictions; largest safe batch: 1`."""
    size = f"{'' if drain.batch_is_exact else 'at least '}{drain.largest_safe_batch or 'none'}"
    batch = f"; largest safe batch: {size}" if len(drain.nodes) > 1 else ""
    return f"drain of {plural(len(drain.nodes), 'node')}: {plural(drain.evictions, 'eviction')}{batch}"


def policy_test_counts(result: GateResult) -> str:
    """Return the outcome of the policy's test cases, or an empty string if they did not run."""
    if result.policy_test is None:
        return ""
    cases, rules, failed = result.policy_test
    return f"{plural(cases, 'test case')} for {plural(rules, 'rule')}, {f'{failed} failed' if failed else 'all passed'}"


def unchecked_count(result: GateResult) -> str:
    """Return a text such as `3 of 9 releases not checked`, or "" if all are checked."""
    count = sum(status == "not checked" for status in result.release_statuses().values())
    allowed = ", as configured" if not result.unchecked else ""
    return f"{count} of {plural(len(result.releases), 'release')} not checked{allowed}" if count else ""


def room_limit(result: GateResult) -> str:
    """Return that the releases may not fit together, or "" if that was checked."""
    releases, groups = result.checked_alone
    if groups:
        others = ", and so was each other release" if releases else ""
        return f"each group of releases for one cluster was checked alone{others}"
    return "each release was checked alone" if releases else ""


def incompleteness(result: GateResult) -> str:
    """Return what is not checked, and how to check it. Return "" if everything is checked."""
    return "; ".join(filter(None, (_unchecked_releases(result), *gap_texts(result))))


def gap_texts(result: GateResult) -> list[str]:
    """Return a text for each check that the gate could not make, with its fix."""
    return list(map(gap_text, result.gaps))


def gap_text(gap: Gap) -> str:
    """Return what is not checked, and its fix."""
    reason = gap.reason if gap.name in (CEL, PODS) else f"not checked: {gap.reason}"
    return f"{reason}; fix: {gap.fix}" if gap.fix else reason


def _unchecked_releases(result: GateResult) -> str:
    """Return their number, and how to check most of them."""
    fixes = Counter(release.fix for release in result.unchecked if release.fix)
    if not fixes:
        return unchecked_count(result)
    fix, count = fixes.most_common(1)[0]
    return f"{unchecked_count(result)}; {'fix' if count == len(result.unchecked) else f'for {count} of them'}: {fix}"


def release_status(result: GateResult) -> str:
    """Return what happened to the release."""
    if result.applied is None:
        return result.status
    if not (result.has_errors or any(each.changed for each in result.applied)):
        return "unchanged"
    if result.state == ABSENT:
        return "not removed" if result.has_errors else "removed"
    return "applied with errors" if result.has_errors else "applied"


def for_reviewers(finding: Finding) -> Finding:
    """Return a finding as a pull request shows it. Its author may have written the waiver, so that gets a warning."""
    if not (finding.waived and finding.is_waived):
        return finding
    message = f"{finding.message} ({finding.severity} waived until {finding.waived.until}: {finding.waived.reason})"
    return finding._replace(rule=f"waived {finding.rule}", severity=WARNING, message=message, waived=None)
