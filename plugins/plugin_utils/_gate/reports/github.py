# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Annotations for GitHub Actions. Unlike SARIF, they need neither code scanning nor a permission.

Source: actions/toolkit, `packages/core/src/command.ts` (@actions/core 1.11).
"""

from __future__ import annotations

import os

from ....module_utils._base.log_text import one_line
from ....module_utils._kube.api.documents import INLINE_SOURCES
from ....module_utils._kube.api.findings import ERROR, NOTE, WARNING, Finding, Place
from ....module_utils._kube.results.gate import GateResult
from .releases import by_source_line
from .wording import for_reviewers, incompleteness, one_paragraph, rendered_note

_COMMANDS = {ERROR: "error", WARNING: "warning", NOTE: "notice"}
_PROPERTY_ESCAPES = str.maketrans({"%": "%25", ":": "%3A", ",": "%2C"})


def render(result: GateResult) -> str:
    """Return a workflow command for each finding, also for a waived one, and one if the result is incomplete."""
    lines = []
    if result.is_incomplete:
        lines.append(f"::error title=incomplete::{one_line(incompleteness(result)).replace('%', '%25')}\n")
    for finding, releases in by_source_line(result.findings).items():
        shown = for_reviewers(finding)
        text = one_paragraph(shown, releases) + rendered_note(result, finding)
        lines.append(_annotation(shown, result.place_of(finding), text))
    return "".join(lines)


def _annotation(finding: Finding, place: Place, text: str) -> str:
    properties = {"title": finding.rule}
    if place.file not in ("", *INLINE_SOURCES):
        properties.update(file=os.path.normpath(place.file), line=str(place.line or 1))
    listed = ",".join(f"{name}={one_line(value).translate(_PROPERTY_ESCAPES)}" for name, value in properties.items())
    return f"::{_COMMANDS[finding.severity]} {listed}::{one_line(text).replace('%', '%25')}\n"
