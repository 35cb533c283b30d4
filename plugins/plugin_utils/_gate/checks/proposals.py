# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Propose the lines of `.kubectl-gate.yaml` with which a release can be checked."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence

from ....module_utils._base.log_text import one_line
from ....module_utils._kube.api.findings import Finding
from ..releases.builds import NAME_THE_VALUES
from ..releases.model import NAME_STAND_INS, NAME_THE_VARIABLES, Build, Chart
from ..releases.repository import Repository, absolute


def proposal_for(build: Build, causes: Sequence[Finding], repository: Repository) -> str:
    """Return YAML with one line for each key and each entry, or ""."""
    lines = []
    if entry := next(filter(None, (_entry_point(build, cause, repository) for cause in causes)), ""):
        lines += ["entry_points:", f"  - {entry}"]
    if any(cause.fix == NAME_STAND_INS for cause in causes):
        lines += ["secret_values:", f"  {json.dumps(build.release.subject.title)}: {{}}  # add what the chart needs"]
    return "\n".join(map(one_line, lines))


def _entry_point(build: Build, cause: Finding, repository: Repository) -> str:
    """Return the entry point that would replace the guess about the root of a release, in YAML's flow style."""
    root = build.root.release
    source, directory = root.source, os.path.dirname(absolute(root.subject.file))
    if root.entry or cause.fix not in (NAME_THE_VALUES, NAME_THE_VARIABLES):
        return ""
    path = repository.from_root(source.path or directory)
    if cause.fix == NAME_THE_VARIABLES:
        variables = ", ".join(f"{name}: YOUR_VALUE" for name in cause.message.partition(": ")[2].split(", "))
        return f"{{path: {path}, variables: {{{variables}}}}}"
    if not isinstance(source, Chart) or root.is_declared:
        return ""
    files = ", ".join([*map(repository.from_root, source.files), "YOUR_VALUES.yaml"])
    return f"{{path: {path}, name: {source.name}, values: [{files}]}}"
