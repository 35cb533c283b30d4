# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The text report: one screen with the most urgent findings, or all findings and tables."""

from __future__ import annotations

import os
import re
import textwrap
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import takewhile, zip_longest
from typing import TYPE_CHECKING, NamedTuple

from ....module_utils._base.log_text import one_line
from ....module_utils._base.text import plural
from ....module_utils._kube.api.edits import OR_SENTENCE
from ....module_utils._kube.api.findings import ERROR, NOTE, Finding, Subject
from ....module_utils._kube.results.gate import GATED, NO_MANIFEST, NO_ROOT, GateResult
from ....module_utils._kube.results.schedule import NO, UNKNOWN, WAITING
from ....module_utils._kube.results.workload import WorkloadReport
from ....module_utils._kube.scheduling.simulation.gangs import NO_ROOM
from ..policy.model import NOT_CHECKED
from .groups import ranked_groups, short_field, statement, urgency
from .limits import limits, unchecked_template_lines
from .releases import by_source_line, proposal, repeats_workloads, some_names, unchecked_groups
from .wording import (
    drain_counts,
    finding_counts,
    incompleteness,
    policy_test_counts,
    release_status,
    room_limit,
    shown_place,
)
from .workloads import explain_class, where_pods_run

if TYPE_CHECKING:
    from ....module_utils._kube.results.capacity import Capacity

SCREEN_LINES = 32  # Ansible adds up to 25 lines of its own.
MAX_NAMED = 2  # The other objects of a group are only counted.
MAX_UNCHECKED_GROUPS = 3
MAX_PROPOSED_LINES = 4
MAX_FINDING_LINES = 20  # on the screen of a repository
MAX_WARNING_LINES = 5
MAX_MESSAGE = 240  # characters in such a line; the terminal wraps it
MIN_WIDTH = 60
MIN_COLUMN_WIDTH = 16
MIN_SENTENCE_WIDTH = 20
MAX_NODES = 10
MAX_WORKLOADS = 100  # Above this, the table omits workloads that are valid and fit.
_STYLES = {"error": "31;1", "warning": "33", "note": "36", "waived": "2", "good": "32", "dim": "2", "bold": "1"}
_STATUS_STYLES = {"accepted": "good", "not checked": "warning", "incomplete": "warning", "rejected": "error"}
Cell = tuple[str, str]  # Text and style.
_PROBLEM_CELLS = {NO: ("no node", "error"), WAITING: ("waiting", "warning"), UNKNOWN: ("unknown", "warning")}


def render(result: GateResult, color: bool = False, width: int = 100) -> str:
    """Return the complete report for a terminal of the given width."""
    report = _Report(result, color, max(width, MIN_WIDTH), _shared(result), is_complete=True)
    findings = report.findings([finding] for finding in sorted(report.shared, key=urgency))
    if result.capacity:
        return _join(*findings, *report.capacity(result.capacity), report.totals())
    if _lists_releases(result):
        unchecked = report.unchecked()
        return _join(report.releases(), *findings, report.workloads(), report.skipped(), unchecked, report.totals())
    return _join(*findings, report.workloads(), report.classes(), report.eviction(), report.skipped(), report.totals())


def render_brief(result: GateResult, color: bool = False, width: int = 100) -> str:
    """Return as many groups of equal findings as fit in `SCREEN_LINES`, at least one, and count the others.

    The table of workloads appears if there are nodes to run on, and room for it. A repository gets one line for each
    finding, and its accepted releases are only counted.
    """
    report = _Report(result, color, max(width, MIN_WIDTH), _shared(result))
    if len(result.releases) > 1:
        return _render_repository(report)
    if result.capacity:
        return _render_capacity(report, result.capacity)
    groups, totals = ranked_groups(_urgent(list(report.shared))), list(report.totals())
    unchecked = list(report.unchecked())

    def page(count: int, table: Iterable[str] = ()) -> str:
        return _join(*report.findings(groups[:count]), report.omitted(groups[count:]), table, unchecked, totals)

    def fits(text: str) -> bool:
        return text.count("\n") <= SCREEN_LINES

    count = 1
    while count < len(groups) and fits(page(count + 1)):
        count += 1
    with_table = (page(count, report.workloads(limit)) for limit in (SCREEN_LINES, 0) if result.nodes)
    return next(filter(fits, with_table), page(count))


def brief_candidates(result: GateResult) -> list[Finding]:
    """Return the findings whose line `render_brief` may show."""
    findings = list(_shared(result))
    groups = _line_groups(result, findings) if len(result.releases) > 1 else ranked_groups(_urgent(findings))
    return [group[0] for group in groups[:SCREEN_LINES]]


def _render_repository(report: _Report) -> str:
    groups = _line_groups(report.result, list(report.shared))
    errors = sum(group[0].is_blocking for group in groups)
    count = min(errors + MAX_WARNING_LINES, MAX_FINDING_LINES)
    sections = [[report.line(group) for group in groups[:count]], list(report.omitted(groups[count:]))]
    ending = [list(report.unchecked_in_brief()), list(report.totals())]
    if report.result.nodes:
        for limit in (SCREEN_LINES, 0):
            page = _join(*sections, report.workloads(limit), *ending)
            if page.count("\n") <= SCREEN_LINES:
                return page
    return _join(*sections, *ending)


def _render_capacity(report: _Report, cluster: Capacity) -> str:
    """The table stands for the warnings about losses. An error, such as that of a drain, comes before it."""
    from . import capacity

    findings = [each for each in report.shared if each.is_blocking or each.rule != "loss-not-survived"]
    groups = ranked_groups(_urgent(findings))
    count = min(sum(group[0].is_blocking for group in groups), 2)

    def page(rows: int) -> str:
        sections = *report.findings(groups[:count]), report.omitted(groups[count:])
        return _join(*sections, *report.capacity(cluster, rows), report.totals())

    pages = map(page, range(capacity.MAX_ROWS, MAX_NODES, -1))
    return next((text for text in pages if text.count("\n") <= SCREEN_LINES), "") or page(MAX_NODES)


def _line_groups(result: GateResult, findings: Sequence[Finding]) -> list[list[Finding]]:
    """Return the findings for each line of a repository's screen: each error, then the groups of equal warnings.

    The errors of deployed releases come first. Among these, one that repeats does not push the others off the screen.
    """
    deployed = {release.name for release in result.releases if release.is_deployed}
    groups = ranked_groups(finding for finding in findings if finding.severity != NOTE)
    errors = [(turn, error) for group in groups if group[0].is_blocking for turn, error in enumerate(group)]
    errors.sort(key=lambda entry: (entry[1].release not in deployed, entry[0]))
    return [[error] for _turn, error in errors] + [group for group in groups if not group[0].is_blocking]


def _shared(result: GateResult) -> dict[Finding, list[str]]:
    """Return the findings to show, with their releases. Unchecked releases have their own section."""
    return by_source_line(
        finding for finding in result.findings if finding.rule != NOT_CHECKED or finding.severity == ERROR
    )


def _lists_releases(result: GateResult) -> bool:
    return len(result.releases) > 1 or any(release.not_checked for release in result.releases)


def _by_release(findings: Iterable[Finding]) -> dict[str, list[Finding]]:
    by_release = defaultdict(list)
    for finding in findings:
        by_release[finding.release].append(finding)
    return by_release


def _urgent(findings: Sequence[Finding]) -> Sequence[Finding]:
    """A note may help to explain an error. In an accepted release, it is only counted."""
    rejected = {finding.release for finding in findings if finding.is_blocking}
    return [finding for finding in findings if finding.severity != NOTE or finding.release in rejected]


class _Report(NamedTuple):
    result: GateResult
    color: bool
    width: int
    shared: Mapping[Finding, Sequence[str]]  # the findings to show, each with the releases that have it
    is_complete: bool = False

    def releases(self) -> Iterator[str]:
        """Yield a line for each release. What needs attention comes last."""
        by_release, statuses = _by_release(self.result.findings), self.result.release_statuses()
        for release in sorted(self.result.releases, key=lambda release: statuses[release.name]):
            status, details = statuses[release.name], plural(release.objects, "object")
            if findings := by_release[release.name]:
                details += f", {finding_counts(self.result._replace(findings=findings, workloads=()).summary())}"
            if status == "not checked":
                details = release.not_checked
            label = self._paint(_STATUS_STYLES[status], status.ljust(11))
            yield f"{label}  {one_line(release.name)}  {self._paint('dim', one_line(details))}"

    def unchecked(self) -> Iterator[str]:
        """Yield the releases that make the result incomplete, by reason, with the ways to check them."""
        indent = " " * 13
        for group in unchecked_groups(self.result.unchecked):
            names = [release.name for release in group.releases]
            yield f"{self._paint('warning', 'not checked')}  {_release_names(names, self.width - len(indent))}"
            yield from self._wrap(group.reason, indent)
            yield from self._wrap(group.fix, indent, "fix: ")
        yield from _proposal_lines(proposal(self.result.unchecked))

    def unchecked_in_brief(self) -> Iterator[str]:
        """Yield one line for each of the most common reasons. The proposal waits until there is no error."""
        groups, label = unchecked_groups(self.result.unchecked), self._paint("warning", "not checked")
        for reason, fix, releases in groups[:MAX_UNCHECKED_GROUPS]:
            which = plural(len(releases), "release") if releases[1:] else one_line(releases[0].name)
            yield f"{label}  {which}: {_sentence(reason, fix)}"
        if others := sum(len(group.releases) for group in groups[MAX_UNCHECKED_GROUPS:]):
            yield f"{label}  {others} more, for other reasons; -v names them"
        lines = [] if self.result.has_errors else proposal(self.result.unchecked)
        if len(lines) > MAX_PROPOSED_LINES + 1:
            lines[MAX_PROPOSED_LINES:] = [f"# -v shows {len(lines) - MAX_PROPOSED_LINES} more lines"]
        yield from _proposal_lines(lines)

    def line(self, group: Sequence[Finding]) -> str:
        """Return the first of some equal findings in one line: its place, its object, the fault, and its release."""
        finding, (release, *others) = group[0], self.shared[group[0]]
        label = "waived" if finding.is_waived else finding.severity
        file, line = shown_place(self.result, finding)
        place = one_line(os.path.normpath(file)) + (f":{line}" if line else "")
        fault = _sentence(": ".join(filter(None, [short_field(finding), statement(finding)])), finding.fix)
        details = [finding.rule]
        release = one_line(release)
        if path := re.search(r" \((.*?)\)", release):  # The place or the object may already show that.
            is_shown = place.startswith(path[1]) or release.startswith(finding.object.title)
            release = release.replace(path[0], "") if is_shown else release
        if others:
            details.append(f"in {plural(len(others) + 1, 'release')}")
        elif release != finding.object.title and not place.startswith(release):
            details.append(f"in {release}")
        if group[1:]:
            details.append(plural(len(group) - 1, "more time"))
        title, context = self._paint("bold", _title(finding.object)), self._paint("dim", f"[{', '.join(details)}]")
        return f"{self._paint(label, label.ljust(7))}  {place}  {title}: {fault} {context}"

    def findings(self, groups: Iterable[Sequence[Finding]]) -> list[Iterator[str]]:
        """Return a section for each object and file. A group appears under the object of its first finding."""
        by_object: dict[tuple[Subject, str], list[Sequence[Finding]]] = {}
        for group in groups:
            by_object.setdefault((group[0].object, self._file(group[0])), []).append(group)
        return [self._object(*key, members) for key, members in by_object.items()]

    def skipped(self) -> Iterator[str]:
        by_reason = defaultdict(list)
        for file, reason in self.result.skipped_files.items():
            by_reason[reason].append(os.path.normpath(file))
        if self.result.undeployed:
            by_reason[NO_ROOT] = list(self.result.undeployed)
        for reason, files in by_reason.items():
            yield from self._wrap(f"{', '.join(files)} ({reason})", "", "skipped: ")

    def omitted(self, groups: Iterable[Sequence[Finding]]) -> Iterator[str]:
        by_label: dict[str, Counter[str]] = defaultdict(Counter)
        for group in groups:
            by_label["waived finding" if group[0].is_waived else group[0].severity][group[0].rule] += len(group)
        for label, rules in by_label.items():
            counts = ", ".join(f"{count} {rule}" for rule, count in rules.most_common())
            yield from self._wrap(counts, "", f"{plural(rules.total(), f'more {label}')}: ")
        if by_label:
            yield self._paint("dim", "Run with -v or write a report to see all findings.")

    def workloads(self, limit: int = MAX_WORKLOADS) -> Iterator[str]:
        rows, names_environment = [], repeats_workloads(self.result.workloads)
        for workload in self.result.workloads:
            if workload.qos:
                valid = ("no", "error") if workload.errors else ("yes", "good")
                runs_on = _runs_on(workload, len(self.result.nodes))
                rows.append([(one_line(workload.title), ""), (workload.qos.qos_class, ""), valid, runs_on])
                rows[-1] += [(one_line(workload.environment), "")] if names_environment else []
        shown = [row for row in rows if len(rows) <= limit or any(style != "good" for _text, style in row[2:4])]
        if shown:
            yield from self._table(["workload", "class", "valid", "runs on", "environment"][: len(shown[0])], shown)
        if 0 < len(shown) < len(rows):
            yield f"{len(rows) - len(shown)} more are valid and fit"

    def capacity(self, cluster: Capacity, limit: int | None = None) -> list[list[str]]:
        """Return the table of the nodes, and the sentences about all of them."""
        from . import capacity

        nodes, domains = capacity.in_order(cluster), [] if cluster.unit == "node" else [one_line(cluster.unit)]
        rows: list[list[Cell]] = []
        for node in nodes[:limit]:
            names = [node.name, node.domain or "-"] if domains else [node.name]
            plain = [(text, "") for text in (*names, f"{node.cpu_percent}%", f"{node.memory_percent}%")]
            answers = capacity.answers(node, self.is_complete)
            rows.append(
                [(one_line(text), style) for text, style in (*plain, *capacity.device_cells(cluster, node), *answers)]
            )
        headings = ["node", *domains, "cpu", "memory", *map(one_line, (*cluster.devices, *capacity.headings(cluster)))]
        table = list(self._table(headings, rows, sentences=2))
        if rest := len(nodes) - len(rows):
            table.append(self._paint("dim", f"{plural(rest, 'more node')}; -v shows all"))
        lines = [line for sentence in capacity.summary(cluster, self.is_complete) for line in self._wrap(sentence, "")]
        return [table, [*lines, f"  {one_line(cluster.command)}"] if cluster.command else lines]

    def classes(self) -> Iterator[str]:
        explained = [(workload, workload.qos) for workload in self.result.workloads if workload.qos]
        for workload, qos in explained[:MAX_WORKLOADS]:
            yield self._heading(
                one_line(workload.title) if workload.template.role else _title(qos.subject), qos.qos_class, ""
            )
            for label, line in explain_class(qos, bool(self.result.nodes)):
                yield from self._wrap(line, "  ", label)
        if len(explained) > MAX_WORKLOADS:
            yield f"{len(explained) - MAX_WORKLOADS} more classes are explained in the JSON report"

    def eviction(self) -> Iterator[str]:
        if any(workload.neighbors is None for workload in self.result.workloads):  # Unknown pods may go first.
            return
        first = [(node, pods[0]) for node, pods in self.result.eviction().items() if not pods[0].claim.is_critical]
        if first:
            yield self._paint("dim", "evicted first under memory pressure")
        for node, pod in first[:MAX_NODES]:
            yield from self._wrap(f"{node}: {pod.namespace}/{pod.name} {pod.claim.reason}", "  ")
        if len(first) > MAX_NODES:
            yield f"{len(first) - MAX_NODES} more nodes are in the JSON report"

    def totals(self) -> Iterator[str]:
        result, summary = self.result, self.result.summary()
        if result.policy_test:
            yield policy_test_counts(result)
        if _lists_releases(result):
            statuses = sorted(Counter(result.release_statuses().values()).items())
            yield f"{plural(len(result.releases), 'release')}: " + ", ".join(
                f"{count} {name}" for name, count in statuses
            )
        yield from _skipped_counts(result)
        yield from map(one_line, unchecked_template_lines(result))
        if result.drain:
            yield drain_counts(result.drain)
        if summary.pods or not (result.policy_test or result.drain or result.capacity):
            classes = ", ".join(f"{count} {name}" for name, count in summary.classes.items() if count)
            yield plural(summary.pods, "pod template") + (f": {classes}" if classes else "")
        # A line that several releases share counts once, and a release that is not checked has its own count.
        counts = finding_counts(result._replace(findings=list(self.shared), workloads=()).summary())
        if result.known_findings:
            counts += f"; {len(result.known_findings)} more in the baseline"
        if result.skipped_kinds and result.state == GATED and not result.has_errors:
            counts += f"; only metadata checked for {plural(sum(result.skipped_kinds.values()), 'object')}"
        for limit in filter(None, (*limits(result), room_limit(result), incompleteness(result))):
            counts += f"; {one_line(limit)}"
        if result.server:
            counts += f"; server {one_line(result.server)}"
        yield self._paint(_STATUS_STYLES[result.status], f"gate: {release_status(result)}") + f" ({counts})"

    def _file(self, finding: Finding) -> str:
        file, shown = self.result.place_of(finding).file, shown_place(self.result, finding).file
        return f"{shown}, from {finding.source.file}" if finding.source and finding.source.file != file else shown

    def _object(self, subject: Subject, file: str, groups: Sequence[Sequence[Finding]]) -> Iterator[str]:
        yield self._heading(_title(subject), one_line(file), "")
        lines = [str(self.result.place_of(group[0]).line or "") for group in groups]
        gutter = max(map(len, lines))
        indent = " " * (gutter + 13)
        for group, line in zip(groups, lines, strict=True):
            finding = group[0]
            label = "waived" if finding.is_waived else finding.severity
            heading = self._heading(finding.rule, one_line(finding.field), indent)
            yield f"  {self._paint('dim', line.rjust(gutter))}  {self._paint(label, label.ljust(7))}  {heading}"
            yield from self._wrap(statement(finding), indent)
            if finding.scheduler_message and self.is_complete:
                yield from self._wrap(finding.scheduler_message, indent, "scheduler: ")
            if finding.fix:
                for number, way in enumerate(finding.fix.split(OR_SENTENCE)):
                    yield from self._wrap(way, indent, " or: " if number else "fix: ")
            if template := finding.template:
                yield from self._wrap(
                    template.file + (f":{template.line}" if template.line else ""), indent, "template: "
                )
            if waiver := finding.waived:
                state = "waiver expired on" if waiver.expired else "waived until"
                yield from self._wrap(f"{state} {waiver.until}: {waiver.reason}", indent)
            if _lists_releases(self.result) and finding.release:
                names = self.shared[finding]
                label = "in " if names[1:] else "in release "
                yield indent + self._paint("dim", label + _release_names(names, self.width - len(indent + label)))
            if len(group) > 1:
                yield from self._wrap(_other_places(group), indent)

    def _heading(self, title: str, detail: str, indent: str) -> str:
        separator = "  " if len(f"{indent}{title}  {detail}") <= self.width else f"\n{indent}  "
        return self._paint("bold", title) + (separator + self._paint("dim", detail) if detail else "")

    def _table(self, headings: Sequence[str], body: Sequence[Sequence[Cell]], sentences: int = 0) -> Iterator[str]:
        """If it is too wide, the last columns with `sentences` are wrapped. Without any, the cells are shortened."""
        rows = [[(heading, "dim") for heading in headings], *body]
        widths = [max(len(text) for text, _style in column) for column in zip(*rows, strict=True)]
        while sum(widths) + 2 * (len(widths) - 1) > self.width:
            if sentences:  # The last one wraps first, since that does not interrupt the others.
                columns = [column for column in range(-1, -1 - sentences, -1) if widths[column] > MIN_SENTENCE_WIDTH]
            else:
                columns = [widths.index(max(widths))] if max(widths) > MIN_COLUMN_WIDTH else []
            if not columns:
                break
            widths[columns[0]] -= 1
        for row in rows:
            parts = [
                _lines(text, size) if sentences else [_shorten(text, size)]
                for (text, _style), size in zip(row, widths, strict=True)
            ]
            for line in zip_longest(*parts, fillvalue=""):
                cells = zip(line, row, widths, strict=True)
                yield "  ".join(
                    self._paint(style, text) + " " * (size - len(text)) for text, (_text, style), size in cells
                ).rstrip()

    def _wrap(self, text: str, indent: str, label: str = "") -> Iterator[str]:
        text, width = one_line(text.replace("\n", " ")), self.width - len(indent) - len(label)
        for number, line in enumerate(_lines(text, width)):
            yield f"{indent}{' ' * len(label) if number else label}{line}"

    def _paint(self, style: str, text: str) -> str:
        return f"\x1b[{_STYLES[style]}m{text}\x1b[0m" if self.color and style and text else text


def _lines(text: str, width: int) -> list[str]:
    fits = 0 < len(text) <= width and not text.endswith(" ")  # textwrap is slow.
    return [text] if fits else textwrap.wrap(text, width, break_long_words=False, break_on_hyphens=False)


def _sentence(message: str, fix: str) -> str:
    """Return a message and its fix as one line of limited length."""
    parts = [_shorten(one_line(text.replace("\n", " ")), MAX_MESSAGE) for text in (message, fix) if text]
    return "; fix: ".join(part.removesuffix(".") for part in parts)


def _skipped_counts(result: GateResult) -> Iterator[str]:
    counts = Counter(reason for reason in result.skipped_files.values() if reason != NO_ROOT)
    if undeployed := len(result.undeployed):
        them = "them" if undeployed > 1 else "it"
        reason = f"because neither Flux nor Argo CD deploys {them}"
        advice = f"-v names {them}, and -f DIRECTORY checks {them}"
        yield f"{plural(undeployed, 'more release')} not checked, {reason}; {advice}"
    if counts:
        others = counts.total() - counts[NO_MANIFEST]
        detail = f"{others} with manifests that are not checked; -v names them" if others else "no manifests"
        yield f"{plural(counts.total(), 'file')} skipped: {detail}"


def _proposal_lines(lines: Sequence[str]) -> list[str]:
    return ["Proposal for .kubectl-gate.yaml:", *(f"  {one_line(line)}" for line in lines)] if lines else []


def _runs_on(workload: WorkloadReport, nodes: int) -> Cell:
    placements = workload.placements
    if not placements:
        return (
            ("no node", "warning")
            if nodes and workload.subject.kind == "DaemonSet" and not workload.errors
            else ("-", "dim")
        )
    if (start := workload.forecast.start) and start.obstacle:
        return ("does not start", "error") if start.obstacle == NO_ROOM else ("waits", "warning")
    if 0 < workload.running < len(placements):
        unit = "nodes" if workload.subject.kind == "DaemonSet" else "pods run"
        return f"{workload.running} of {len(placements)} {unit}", "error"
    for outcome, cell in _PROBLEM_CELLS.items():
        if any(placement.outcome == outcome and not placement.follows_pending for placement in placements):
            return cell
    if not workload.can_start:
        return "no pod starts", "error"
    if any(placement.preemption for placement in placements):
        return "after preemption", "warning"
    return where_pods_run(workload, nodes), "good"


def _release_names(names: Sequence[str], size: int) -> str:
    """Name the first releases in one line. If that is too long, leave out what the second shares with the first."""
    first, *others = map(one_line, names)
    if not others:
        return _shorten(first, size)
    second, *rest = others
    pairs = zip(first.split(" "), second.split(" ")[:-1], strict=False)
    shared = " ".join(word for word, _same in takewhile(lambda pair: pair[0] == pair[1], pairs))
    if len(some_names([first, *others])) > size and shared:
        second = f"…{second[len(shared) :]}"
    room = max(size - len(some_names(["", "", *rest])), MIN_COLUMN_WIDTH)
    first = _shorten(first, max(room - len(second), room // 2))
    return some_names([first, _shorten(second, room - len(first)), *rest])


def _shorten(text: str, size: int) -> str:
    """Cut out the middle, because names often differ only at the end."""
    end = (size - 1) // 2
    return text if len(text) <= size else f"{text[: size - 1 - end]}…{text[len(text) - end :]}"


def _title(subject: Subject) -> str:
    """Quote a malformed kind, which starts a line and could imitate the result line."""
    return one_line(subject.title if subject.kind.isalnum() or not subject.kind else f'"{subject.title}"')


def _other_places(group: Sequence[Finding]) -> str:
    """Return a text such as `75 more times: Pod a/b, Pod a/c and 3 more objects, in 76 files`."""
    subjects = (finding.object for finding in group[1:])
    titles = list(dict.fromkeys(subject.title if subject.kind else subject.file for subject in subjects))
    more = f" and {plural(len(titles) - MAX_NAMED, 'more object')}" if len(titles) > MAX_NAMED else ""
    files = len({finding.object.file for finding in group[1:]})
    places = ", ".join(titles[:MAX_NAMED]) + more + (f", in {files} files" if files > 1 else "")
    return f"{plural(len(group) - 1, 'more time')}: {places}"


def _join(*sections: Iterable[str]) -> str:
    return "\n\n".join(filter(None, map("\n".join, sections))) + "\n"
