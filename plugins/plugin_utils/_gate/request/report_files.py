# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse the `report` option, and write the report files."""

from __future__ import annotations

import os
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem, ProblemCollector
from ....module_utils._kube.api.objects import mapping, text
from ....module_utils._kube.results.gate import GateResult
from ..._values.type_names import type_name
from ..reports import FORMATS

_FORMAT_BY_SUFFIX = dict(sorted((each.suffix, name) for name, each in FORMATS.items() if each.suffix))
WRITABLE_FILE = "the path of a writable file"
DIRECTORY = "a directory that can be created"
UNUSED_FILE = "a file that is neither an input nor another report"


class ReportFile(NamedTuple):
    format: str
    path: str
    option: str  # Such as `report[0]`.


def parse_reports(entries: Sequence[Any], inputs: Iterable[str], collector: ProblemCollector) -> list[ReportFile]:
    """Return the valid entries and collect the problems of the others. A report never overwrites `inputs`."""
    used = {os.path.realpath(os.path.expanduser(path)) for path in set(inputs)} if entries else set()
    reports = []
    for index, entry in enumerate(entries):
        report = _parse_entry(f"report[{index}]", entry, used)
        if isinstance(report, Problem):
            collector.problems.append(report)
        else:
            used.add(os.path.realpath(report.path))
            reports.append(report)
    return reports


def create_directories(reports: Iterable[ReportFile]) -> None:
    """Create the parent directories of the reports. Raise one `InputError` with all failures."""
    problems = []
    for report in reports:
        directory = os.path.dirname(report.path) or "."
        try:
            os.makedirs(directory, exist_ok=True)
        except OSError as error:
            problems.append(Problem(report.option, f"{directory}: {error.strerror or error}", DIRECTORY))
    if problems:
        raise InputError(problems)


def write_reports(reports: Iterable[ReportFile], result: GateResult) -> list[str]:
    """Write the reports, and return a message for each that failed."""
    failures = []
    for report in reports:
        # The names of manifest files can contain bytes that are not UTF-8.
        content = FORMATS[report.format].render(result).encode(errors="backslashreplace")
        try:
            _write(report.path, content)
        except OSError as error:
            failures.append(f"cannot write the report {report.path}: {error.strerror or error}")
    return failures


def _write(path: str, content: bytes) -> None:
    """Replace the file by a rename, because a checkout may have a link of that name. Only devices and pipes stay."""
    if os.path.abspath(path).startswith("/dev/") or (Path(path).is_fifo() and not os.path.islink(path)):
        Path(path).write_bytes(content)
        return
    temporary = Path(path).with_name(f".gate-{os.urandom(8).hex()}")
    try:
        temporary.write_bytes(content)
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)


def _parse_entry(option: str, entry: Any, used: set[str]) -> ReportFile | Problem:
    fields = {"path": entry} if isinstance(entry, str) else mapping(entry)
    path = os.path.expanduser(text(fields.get("path")))
    name = text(fields.get("format") or _FORMAT_BY_SUFFIX.get(os.path.splitext(path)[1].lower()))
    if not path:
        return Problem(option, f"{type_name(entry)} without a path", "a path, or a mapping with format and path")
    if unknown := [key for key in fields if key not in ("format", "path")]:
        return Problem(f"{option}.{unknown[0]}", "no such option", "format and path")
    if name not in FORMATS:
        expected = f"format: {', '.join(FORMATS)}; or a path that ends in {', '.join(_FORMAT_BY_SUFFIX)}"
        given = fields.get("format") or path
        found = f"unknown format {given!r}" if isinstance(given, str) else f"the format is {type_name(given)}"
        return Problem(option, found, expected)
    return _path_problem(option, path, used) or ReportFile(name, path, option)


def _path_problem(option: str, path: str, used: set[str]) -> Problem | None:
    try:
        file, ancestor = os.path.realpath(path), os.path.dirname(os.path.abspath(path))
    except (OSError, ValueError) as error:
        return Problem(option, f"{path!r}: {error}", DIRECTORY)
    while not os.path.exists(ancestor):
        ancestor = os.path.dirname(ancestor)
    if not os.path.isdir(ancestor):
        return Problem(option, f"{ancestor} is not a directory", DIRECTORY)
    if os.path.isdir(file) or not os.access(file if os.path.exists(file) else ancestor, os.W_OK):
        return Problem(option, f"{path} cannot be written", WRITABLE_FILE)
    return Problem(option, f"{path} is already in use", UNUSED_FILE) if file in used else None
