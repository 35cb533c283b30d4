# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report formats. A report depends only on the `GateResult`: no clock, no network."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any, NamedTuple

if TYPE_CHECKING:
    from ....module_utils._kube.results.gate import GateResult


class Format(NamedTuple):
    """The file that renders a format, and the suffix that selects it, if any."""

    module: str
    suffix: str = ""

    def render(self, result: GateResult, **options: Any) -> str:
        """Return the report. A format is imported on first use, because most runs need only one."""
        return str(import_module(f".{self.module}", __name__).render(result, **options))


FORMATS = {
    "codequality": Format("code_quality"),
    "github": Format("github"),
    "html": Format("html_page", ".html"),
    "json": Format("json_document", ".json"),
    "junit": Format("junit", ".xml"),
    "sarif": Format("sarif", ".sarif"),
    "text": Format("text", ".txt"),
}
