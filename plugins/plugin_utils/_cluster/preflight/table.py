# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The findings as a table."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator, Sequence
from itertools import zip_longest

from ....module_utils._base.text import align, plural
from ..inventory.findings import ERROR, PreflightFinding
from .context import HARMLESS_CHECKS

HEADINGS = ("", "host", "variable", "found", "expected", "fix")
MAX_WIDTHS = (7, 24, 28, 40, 36, 44)


def table(findings: Sequence[PreflightFinding]) -> str:
    """Return a row for each finding, with long cells wrapped, the commands of the fixes, and the summary."""
    if not findings:
        return summary(findings)
    rows = [(row.severity, row.host, row.variable, row.found, row.expected, row.fix.split("\n")[0]) for row in findings]
    lines = wrapped_table(HEADINGS, rows, MAX_WIDTHS)
    return "\n".join([*lines, *_commands(findings), "", summary(findings), *_ignore_hint(findings)])


def wrapped_table(headings: Sequence[str], rows: Sequence[Sequence[str]], max_widths: Sequence[int]) -> list[str]:
    """Return the lines of a table with a ruler. A cell that is wider than its limit takes several lines."""
    widths = [min(limit, max(map(len, column))) for limit, column in zip(max_widths, zip(headings, *rows))]
    ruler = tuple("-" * width for width in widths)
    return [line for row in (headings, ruler, *rows) for line in _wrap(row, widths)]


def summary(findings: Sequence[PreflightFinding]) -> str:
    """Return a line with the number of errors and warnings."""
    if not findings:
        return "preflight: no problems found"
    errors = sum(finding.severity == ERROR for finding in findings)
    counts = [plural(count, noun) for count, noun in ((errors, "error"), (len(findings) - errors, "warning")) if count]
    return f"preflight: {' and '.join(counts)}; {'no host has been changed' if errors else 'the run can continue'}"


def _commands(findings: Sequence[PreflightFinding]) -> Iterator[str]:
    """Yield the further lines of each fix, once for each host. A wrapped command could not be pasted."""
    by_host: dict[str, list[str]] = {}
    for finding in findings:
        by_host.setdefault(finding.host, []).append(finding.fix.partition("\n")[2])
    for host, texts in by_host.items():
        if blocks := list(dict.fromkeys(filter(None, texts))):
            yield from ("", f"# As root on {host}:", *blocks)


def _ignore_hint(findings: Sequence[PreflightFinding]) -> Iterator[str]:
    failed = [finding.check for finding in findings if finding.severity == ERROR]
    if ignorable := sorted(set(failed).intersection(HARMLESS_CHECKS)):
        fatal = sum(check not in HARMLESS_CHECKS for check in failed)
        purpose = f"{plural(fatal, 'error')} must be fixed; to ignore the rest" if fatal else "To continue anyway"
        yield f"{purpose}, set kube_preflight_ignore: [{', '.join(ignorable)}]"


def _wrap(row: Sequence[str], widths: Sequence[int]) -> Iterator[str]:
    cells = [
        textwrap.wrap(cell, width, break_on_hyphens=False, break_long_words="/" not in cell)
        for cell, width in zip(row, widths)
    ]
    for line in zip_longest(*cells, fillvalue=""):
        yield align(line, widths)
