# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The text report: findings, a table of workloads, the first pods to be evicted, and the totals."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...module_utils._kube.api.findings import SEVERITIES, Finding, Subject
from ...module_utils._kube.results.gate import GATED, GateResult
from ...module_utils._kube.results.schedule import NO, UNKNOWN, WAITING
from ...module_utils._kube.results.workload import WorkloadReport
from .wording import finding_counts, plural, policy_test_counts, release_status

MIN_WIDTH = 60
MIN_COLUMN_WIDTH = 16
MAX_NODES = 10
MAX_WORKLOADS = 100  # Above this, the table omits workloads that are valid and fit.
_STYLES = {"error": "31;1", "warning": "33", "note": "36", "waived": "2", "good": "32", "dim": "2", "bold": "1"}
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029]")
Cell = tuple[str, str]  # Text and style.
_PROBLEM_CELLS = {NO: ("no node", "error"), WAITING: ("waiting", "warning"), UNKNOWN: ("unknown", "warning")}


def render(result: GateResult, color: bool = False, width: int = 100) -> str:
    """Return the report for a terminal of the given width."""
    report = _Report(result, color, max(width, MIN_WIDTH))
    sections = (*report.findings(), report.workloads(), report.eviction(), report.totals())
    return "\n\n".join(filter(None, map("\n".join, sections))) + "\n"


class _Report(NamedTuple):
    result: GateResult
    color: bool
    width: int

    def findings(self) -> list[Iterator[str]]:
        """Return a section for each object, ordered by its most severe finding."""
        by_object: dict[Subject, list[Finding]] = {}
        for finding in sorted(self.result.findings, key=lambda each: (each.is_waived, SEVERITIES.index(each.severity))):
            by_object.setdefault(finding.object, []).append(finding)
        return [self._object(subject, findings) for subject, findings in by_object.items()]

    def workloads(self) -> Iterator[str]:
        rows = []
        for each in self.result.workloads:
            if each.qos:
                valid = ("no", "error") if each.errors else ("yes", "good")
                runs_on = _runs_on(each, len(self.result.nodes))
                rows.append([(_escape(each.subject.title), ""), (each.qos.qos_class, ""), valid, runs_on])
        shown = [row for row in rows if len(rows) <= MAX_WORKLOADS or any(style != "good" for _text, style in row[2:])]
        if shown:
            yield from self._table(["workload", "class", "valid", "runs on"], shown)
        if len(shown) < len(rows):
            yield f"{len(rows) - len(shown)} more are valid and fit"

    def eviction(self) -> Iterator[str]:
        rows = [
            [(_escape(text), "") for text in (node, f"{entry.workload.subject.namespace}/{pod}", entry.reason)]
            for node, pods in self.result.eviction().items()
            for pod, entry in pods[:1]
            if not entry.is_critical
        ]
        if rows:
            yield from self._table(["node", "evicted first", "because it"], rows[:MAX_NODES])
        if len(rows) > MAX_NODES:
            yield f"{len(rows) - MAX_NODES} more nodes are in the JSON report"

    def totals(self) -> Iterator[str]:
        result, summary = self.result, self.result.summary()
        if result.policy_test:
            yield policy_test_counts(result)
        if summary.pods or not result.policy_test:
            classes = ", ".join(f"{count} {name}" for name, count in summary.classes.items() if count)
            yield plural(summary.pods, "pod template") + (f": {classes}" if classes else "")
        counts = finding_counts(summary)
        if result.skipped_kinds and result.state == GATED and not result.has_errors:
            counts += f"; only metadata checked for {plural(sum(result.skipped_kinds.values()), 'object')}"
        yield self._paint("error" if result.has_errors else "good", f"gate: {release_status(result)}") + f" ({counts})"

    def _object(self, subject: Subject, findings: Sequence[Finding]) -> Iterator[str]:
        yield self._heading(_escape(subject.title), _escape(subject.file), "")
        lines = [str(self.result.line_of(finding) or "") for finding in findings]
        gutter = max(map(len, lines))
        indent = " " * (gutter + 13)
        for finding, line in zip(findings, lines, strict=True):
            label = "waived" if finding.is_waived else finding.severity
            heading = self._heading(finding.rule, _escape(finding.field), indent)
            yield f"  {self._paint('dim', line.rjust(gutter))}  {self._paint(label, label.ljust(7))}  {heading}"
            yield from self._wrap(finding.message.removeprefix(f"{finding.field}: "), indent)
            if finding.fix:
                yield from self._wrap(finding.fix, indent, "fix: ")
            if waiver := finding.waived:
                state = "waiver expired on" if waiver.expired else "waived until"
                yield from self._wrap(f"{state} {waiver.until}: {waiver.reason}", indent)

    def _heading(self, title: str, detail: str, indent: str) -> str:
        separator = "  " if len(f"{indent}{title}  {detail}") <= self.width else f"\n{indent}  "
        return self._paint("bold", title) + (separator + self._paint("dim", detail) if detail else "")

    def _table(self, headings: Sequence[str], body: Sequence[Sequence[Cell]]) -> Iterator[str]:
        rows = [[(heading, "dim") for heading in headings], *body]
        widths = [max(len(text) for text, _style in column) for column in zip(*rows, strict=True)]
        while sum(widths) + 2 * (len(widths) - 1) > self.width and max(widths) > MIN_COLUMN_WIDTH:
            widths[widths.index(max(widths))] -= 1
        for row in rows:
            sized = zip(row, widths, strict=True)
            cells = (
                self._paint(style, _shorten(text, size)) + " " * (size - len(text)) for (text, style), size in sized
            )
            yield "  ".join(cells).rstrip()

    def _wrap(self, text: str, indent: str, label: str = "") -> Iterator[str]:
        text, width = _escape(text), self.width - len(indent) - len(label)
        fits = 0 < len(text) <= width and text.isprintable() and not text.endswith(" ")  # textwrap is slow.
        lines = [text] if fits else textwrap.wrap(text, width, break_long_words=False, break_on_hyphens=False)
        for number, line in enumerate(lines):
            yield f"{indent}{' ' * len(label) if number else label}{line}"

    def _paint(self, style: str, text: str) -> str:
        return f"\x1b[{_STYLES[style]}m{text}\x1b[0m" if self.color and style and text else text


def _runs_on(workload: WorkloadReport, nodes: int) -> Cell:
    placements = workload.placements
    if not placements:
        return "-", "dim"
    for outcome, cell in _PROBLEM_CELLS.items():
        if any(each.outcome == outcome for each in placements):
            return cell
    count = len(placements) if workload.subject.kind == "DaemonSet" else min(each.feasible_count for each in placements)
    return f"{count} of {nodes} nodes", "good"


def _shorten(text: str, size: int) -> str:
    """Cut out the middle, because names often differ only at the end."""
    end = (size - 1) // 2
    return text if len(text) <= size else f"{text[: size - 1 - end]}…{text[len(text) - end :]}"


def _escape(text: str) -> str:
    """Escape control characters, so that a manifest cannot control the terminal."""
    return _CONTROL.sub(lambda match: f"\\x{ord(match.group()):02x}", text)
