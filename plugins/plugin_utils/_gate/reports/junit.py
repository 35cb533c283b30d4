# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The JUnit XML report: a test suite per file and a test case per object."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from xml.sax.saxutils import escape, quoteattr

from ....module_utils._base.log_text import one_line
from ....module_utils._kube.api.findings import ERROR, Finding
from ....module_utils._kube.results.gate import GateResult
from .wording import shown_place


def render(result: GateResult) -> str:
    """Return the XML document. Errors fail a test case, waived errors skip it, and other findings are its output."""
    suites: dict[str, dict[str, list[Finding]]] = {}
    for checked in result.objects:
        suites.setdefault(checked.subject.file, {})[checked.subject.title] = []
    for finding in result.findings:
        suites.setdefault(finding.object.file, {}).setdefault(finding.object.title, []).append(finding)
    unchecked = len(result.unchecked) + len(result.gaps)
    totals = _counts([case for cases in suites.values() for case in cases.values()], unchecked)
    lines = ['<?xml version="1.0" encoding="UTF-8"?>', f'<testsuites name="quorum.kube" {totals}>']
    for file, cases in suites.items():
        lines.append(f"  <testsuite name={_quote(file)} {_counts(cases.values())}>")
        for name, findings in cases.items():
            tag = f"    <testcase classname={_quote(file)} name={_quote(name)}"
            lines += [f"{tag}>", *_case_body(result, findings), "    </testcase>"] if findings else [f"{tag}/>"]
        lines.append("  </testsuite>")
    return "\n".join([*lines, *_unchecked_suite(result), "</testsuites>", ""])


def _unchecked_suite(result: GateResult) -> Iterator[str]:
    """Yield a test case for all that is not checked. In JUnit, a test that cannot run has an `error`."""
    cases = [("release-not-checked", each.name, each.not_checked, each.fix) for each in result.unchecked]
    cases += (("not-checked", *gap) for gap in result.gaps)
    if not cases:
        return
    yield f'  <testsuite name="incomplete" {_counts([], len(cases))}>'
    for kind, name, reason, fix in cases:
        yield f'    <testcase classname="incomplete" name={_quote(name)}>'
        body = escape(one_line(f"fix: {fix}")) if fix else ""
        yield f'      <error message={_quote(reason)} type="{kind}">{body}</error>'
        yield "    </testcase>"
    yield "  </testsuite>"


def _counts(cases: Collection[list[Finding]], unchecked: int = 0) -> str:
    failed = sum(any(finding.is_blocking for finding in case) for case in cases)
    with_errors = sum(any(finding.severity == ERROR or finding.is_blocking for finding in case) for case in cases)
    return f'tests="{len(cases) + unchecked}" failures="{failed}" errors="{unchecked}" skipped="{with_errors - failed}"'


def _case_body(result: GateResult, findings: list[Finding]) -> Iterator[str]:
    if errors := [finding for finding in findings if finding.is_blocking]:
        kind = "findings" if any(finding.is_fatal for finding in errors) else "errors"
        message = _quote(errors[0].message if len(errors) == 1 else f"{len(errors)} {kind}")
        yield f"      <failure message={message} type={_quote(errors[0].rule)}>{_describe(result, errors)}</failure>"
    elif waiver := next((finding.waived for finding in findings if finding.severity == ERROR), None):
        yield f"      <skipped message={_quote(f'waived until {waiver.until}: {waiver.reason}')}/>"
    if others := [finding for finding in findings if not finding.is_blocking]:
        yield f"      <system-out>{_describe(result, others)}</system-out>"


def _describe(result: GateResult, findings: Iterable[Finding]) -> str:
    lines = []
    for finding in findings:
        file, line = shown_place(result, finding)
        parts = (f"{file}:{line}" if line else file or "(no file)", finding.severity, finding.rule, finding.field)
        lines.append(": ".join([*filter(None, parts), finding.message]))
        if finding.fix:
            lines.append(f"  fix: {finding.fix}")
    return escape("\n".join(map(one_line, lines)))


def _quote(text: str) -> str:
    """Quote a value. `one_line` also escapes the characters that XML 1.0 cannot contain (section 2.2)."""
    return quoteattr(one_line(text))
