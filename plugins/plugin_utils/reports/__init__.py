# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report formats. A report depends only on the `GateResult`: no clock, no network."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from ...module_utils._kube.results.gate import GateResult
from . import html_page, json_document, junit, sarif, text


class Format(NamedTuple):
    suffix: str
    render: Callable[[GateResult], str]


FORMATS = {
    "html": Format(".html", html_page.render),
    "json": Format(".json", json_document.render),
    "junit": Format(".xml", junit.render),
    "sarif": Format(".sarif", sarif.render),
    "text": Format(".txt", text.render),
}
