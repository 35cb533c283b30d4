# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTML report: one self-contained page.

The data is embedded as JSON and only shown as text. A content security policy allows just the page's script and style.
"""

from __future__ import annotations

import base64
import hashlib
import html
import json
from pathlib import Path
from string import Template

from ....module_utils._base.log_text import safe_json
from ....module_utils._base.text import plural
from ....module_utils._kube.results.gate import GateResult
from .capacity import is_harmless, verdict
from .page_data import page_data
from .wording import release_status, unchecked_count

SCRIPTS = (
    "elements.js",
    "model.js",
    "filters.js",
    "findings.js",
    "matrix.js",
    "classes.js",
    "plans.js",
    "capacity.js",
    "releases.js",
    "main.js",
)
_ESCAPES = str.maketrans({"<": "\\u003c", ">": "\\u003e", "&": "\\u0026"})


def render(result: GateResult) -> str:
    """Return the page."""
    style = _asset("page.css")
    script = "\n".join(['"use strict";', "(() => {", *map(_asset, SCRIPTS), "})();\n"])
    summary = result.summary()
    counts = [plural(summary.errors, "error"), plural(summary.warnings, "warning"), unchecked_count(result)]
    title, status, tone = "Repository" if len(result.releases) > 1 else "Release", release_status(result), result.status
    if result.capacity:
        title = "Cluster"
        if result.status == "accepted":  # Whether it survives is more news than that.
            status, tone = html.escape(verdict(result.capacity)), tone if is_harmless(result.capacity) else "incomplete"
    return Template(_asset("page.html")).substitute(
        style=style,
        style_hash=_hash(style),
        script=script,
        script_hash=_hash(script),
        body_class=tone,
        title=title,
        status=status,
        counts=", ".join(filter(None, counts)),
        data=safe_json(json.dumps(page_data(result), ensure_ascii=False, separators=(",", ":"))).translate(_ESCAPES),
    )


def _asset(name: str) -> str:
    return (Path(__file__).parent / "page" / name).read_text(encoding="utf-8")


def _hash(text: str) -> str:
    return "sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()
